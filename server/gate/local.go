package gate

import (
	"net"
	"net/http"
	"net/url"
)

// isOwner reports whether a request comes from the person who started the server, who may see its local paths.
func (g *Gate) isOwner(r *http.Request) bool {
	from, _, _ := net.SplitHostPort(r.RemoteAddr)
	to := (&url.URL{Host: r.Host}).Hostname()
	// A tunnel or a proxy on this machine also connects from a loopback address.
	isForwarded := g.proxied || r.Header.Get("X-Forwarded-For") != "" || r.Header.Get("Forwarded") != ""
	isDirect := !isForwarded && (to == "localhost" || net.ParseIP(to).IsLoopback())
	// In a class, everybody sees the presenter's screen.
	return isDirect && net.ParseIP(from).IsLoopback() && g.class == nil
}
