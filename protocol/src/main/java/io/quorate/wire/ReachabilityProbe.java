package io.quorate.wire;

import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * A datagram that checks whether an agent's UDP port is reachable. It is not authenticated and has no effect on votes. The reply is as
 * large as the request and is not answered, so probes can neither amplify traffic nor loop.
 *
 * @param id a random number that the reply repeats
 * @param watchdog whether the agent is to reply only if its node has a usable watchdog
 */
public record ReachabilityProbe(long id, boolean watchdog) {

    public static final int BYTES = 1 + Long.BYTES;
    /** The first byte. That of a vote packet is its version, which counts from 1. */
    private static final byte REQUEST = -1;
    private static final byte REPLY = -2;

    private static final byte WATCHDOG_REQUEST = -3;

    public ReachabilityProbe(long id) { this(id, false); }

    public ByteBuffer request() { return encode(watchdog ? WATCHDOG_REQUEST : REQUEST); }

    public ByteBuffer reply() { return encode(REPLY); }

    /** Returns the probe if the datagram is a probe's request. Does not consume the datagram. */
    public static Optional<ReachabilityProbe> read(ByteBuffer datagram) {
        var type = datagram.remaining() == BYTES ? datagram.get(datagram.position()) : 0;
        return type == REQUEST || type == WATCHDOG_REQUEST
                ? Optional
                        .of(new ReachabilityProbe(datagram.getLong(datagram.position() + 1), type == WATCHDOG_REQUEST))
                : Optional.empty();
    }

    private ByteBuffer encode(byte type) { return ByteBuffer.allocate(BYTES).put(type).putLong(id).flip(); }
}
