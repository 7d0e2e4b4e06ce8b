package io.quorate.agent.csi;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.atomic.AtomicInteger;

/** A handler for a server channel that closes accepted connections above a limit, before gRPC allocates anything for them. */
final class ConnectionLimit extends ChannelInboundHandlerAdapter {

    /** The kubelet opens a connection for each call, and retries if it is closed. Half remain for calls that do not wait. */
    static final int MAX_CONNECTIONS = 2 * WaitingCalls.MAX_PODS;

    private final AtomicInteger open = new AtomicInteger();

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        var connection = (Channel) accepted;
        if (open.get() >= MAX_CONNECTIONS) {
            // The connection has no event loop yet, which close() needs.
            connection.unsafe().closeForcibly();
            return;
        }
        open.incrementAndGet();
        context.fireChannelRead(connection);
        var _ = connection.closeFuture().addListener(_ -> open.decrementAndGet());
    }
}
