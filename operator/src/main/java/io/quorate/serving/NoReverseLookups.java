package io.quorate.serving;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.util.stream.Stream;

/**
 * Turns off reverse DNS lookups in the operator's process. The JDK's HTTPS server makes one before each handshake, so an agent could not
 * connect while DNS is slow, as it is when the lost node has run a DNS pod. The JDK loads this class as a service.
 */
public final class NoReverseLookups extends InetAddressResolverProvider {

    @Override
    public InetAddressResolver get(Configuration configuration) {
        return new InetAddressResolver() {
            @Override
            public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
                return configuration.builtinResolver().lookupByName(host, policy);
            }

            // The JDK then uses the address as the name.
            @Override
            public String lookupByAddress(byte[] address) throws UnknownHostException {
                throw new UnknownHostException("Reverse lookups are turned off");
            }
        };
    }

    @Override
    public String name() { return "quorate"; }
}
