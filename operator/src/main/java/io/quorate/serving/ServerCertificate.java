package io.quorate.serving;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;

/**
 * A TLS server certificate and its private key.
 *
 * @param host the DNS name or IP address for which it was issued
 * @param issuer the certificate of the CA that signed it
 */
record ServerCertificate(X509Certificate certificate, PrivateKey key, String host, X509Certificate issuer) {}
