package io.quorate.serving;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * A key manager whose certificate can be replaced while the server runs. New connections use the latest certificate.
 */
final class ServingIdentity extends X509ExtendedKeyManager {

    private static final String ALIAS = "gate";

    private final AtomicReference<ServerCertificate> current = new AtomicReference<>();

    void setCertificate(ServerCertificate issued) { current.set(issued); }

    Optional<ServerCertificate> certificate() { return Optional.ofNullable(current.get()); }

    SSLContext context() {
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[]{this}, null, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
        return keyType.equals("EC") && certificate().isPresent() ? ALIAS : null;
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return new X509Certificate[]{current.get().certificate()};
    }

    @Override
    public PrivateKey getPrivateKey(String alias) { return current.get().key(); }

    // The HTTPS server uses an SSLEngine and is never a TLS client, so the remaining methods are not called.

    @Override
    public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) { return null; }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) { return null; }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) { return null; }

    @Override
    public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) { return null; }
}
