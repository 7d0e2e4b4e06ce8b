package io.quorate.serving;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;

/**
 * By what a server shows who it is.
 *
 * @param host for which it was issued
 * @param issuer the certificate of who signed it
 */
record ServerCertificate(X509Certificate certificate, PrivateKey key, String host, X509Certificate issuer) {}
