// Package execplugin runs a kubeconfig's exec credential plugin before the first request, and explains its
// failures. client-go starts the plugin and caches the credentials.
//
// No error of this package quotes the plugin's output, which can contain credentials.
package execplugin

import (
	"os"

	"golang.org/x/term"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd/api"
)

// Plugin is the exec credential plugin of a kubeconfig's user.
type Plugin struct {
	config *api.ExecConfig
	run    func() error // does nothing while the cached credentials are valid
}

// For returns the plugin that a client made from cfg runs, or nil if there is none. The plugin gets no standard
// input, except during SignIn.
func For(cfg *rest.Config) (*Plugin, error) {
	if cfg.ExecProvider == nil {
		return nil, nil
	}
	cfg.ExecProvider.StdinUnavailable = true
	transport, err := cfg.TransportConfig()
	if err != nil || !transport.HasCertCallback() { // a token or a certificate in the kubeconfig takes precedence
		return nil, err
	}
	// The certificate callback also fetches a token, and shares its cache with every client of cfg.
	return &Plugin{config: cfg.ExecProvider, run: func() error {
		_, err := transport.TLS.GetCertHolder.GetCert()
		return err
	}}, nil
}

// Command returns the plugin's command, without its arguments.
func (p *Plugin) Command() string { return p.config.Command }

// SignIn runs the plugin without a time limit. If standard input is a terminal, the plugin can prompt on it.
// SignIn must return before the first request starts. Its error is an *Error.
func (p *Plugin) SignIn() error {
	// client-go reads this field before each run. Later runs must not read the terminal, because that would stop
	// a command that has been moved to the background.
	p.config.StdinUnavailable = false
	defer func() { p.config.StdinUnavailable = true }()
	if err := p.run(); err != nil {
		return p.explainSignIn(err)
	}
	return nil
}

// AlwaysPrompts reports whether the plugin can run only during SignIn.
func (p *Plugin) AlwaysPrompts() bool {
	return p.config.InteractiveMode == api.AlwaysExecInteractiveMode
}

func hasTerminal() bool { return term.IsTerminal(int(os.Stdin.Fd())) }
