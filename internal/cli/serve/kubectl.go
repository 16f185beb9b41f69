package serve

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"os"

	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"
	"k8s.io/client-go/util/cert"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/server/hub"
	"github.com/informerscope/informerscope/server/upstream"
)

// listenForKubectl opens a TLS listener on loopback and creates a kubeconfig for it at path.
// kubectl sends a token only over TLS. The certificate's key never leaves this process.
func listenForKubectl(ctx context.Context, path, token, namespace string) (net.Listener, error) {
	const host, name = "127.0.0.1", "informerscope"
	chain, key, err := cert.GenerateSelfSignedCertKey(host, nil, nil)
	if err != nil {
		return nil, fmt.Errorf("--write-kubeconfig: generate a certificate: %w", err)
	}
	pair, err := tls.X509KeyPair(chain, key)
	if err != nil {
		return nil, fmt.Errorf("--write-kubeconfig: load the certificate: %w", err)
	}
	l, err := address{host: host}.listen(ctx)
	if err != nil {
		return nil, err
	}
	if token == "" {
		token = "unused" // without credentials, kubectl prompts for a user name
	}
	config, err := clientcmd.Write(api.Config{
		Clusters:       map[string]*api.Cluster{name: {Server: "https://" + l.Addr().String(), CertificateAuthorityData: chain}},
		AuthInfos:      map[string]*api.AuthInfo{name: {Token: token}},
		Contexts:       map[string]*api.Context{name: {Cluster: name, AuthInfo: name, Namespace: namespace}},
		CurrentContext: name,
	})
	if err == nil {
		err = createPrivate(path, config)
	}
	if err != nil {
		l.Close()
		return nil, cli.Usagef("--write-kubeconfig: %v: specify a new file in a writable directory", err)
	}
	return tls.NewListener(bounded{l}, &tls.Config{Certificates: []tls.Certificate{pair}}), nil
}

// createPrivate never overwrites a file, which could be the user's real kubeconfig.
func createPrivate(path string, data []byte) error {
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = file.Write(data)
	if err = errors.Join(err, file.Close()); err != nil {
		os.Remove(path)
	}
	return err
}

// kubectlNamespace returns the default namespace for the generated kubeconfig.
func (f flags) kubectlNamespace(up hub.Upstream) string {
	switch c, ok := up.(*upstream.Cluster); {
	case f.namespace != "":
		return f.namespace
	case len(f.onlyNamespaces) > 0:
		return f.onlyNamespaces[0]
	case ok:
		return c.Namespace()
	}
	return ""
}
