package io.reprise.broker.ra.mqtt;

import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;

/** Takes PUBLISH packets before Netty's encoder, which would encode a message again for each subscriber. */
@ChannelHandler.Sharable
final class PublishEncoder extends ChannelOutboundHandlerAdapter {
    static final PublishEncoder INSTANCE = new PublishEncoder();

    private PublishEncoder() {}

    @Override
    public void write(ChannelHandlerContext context, Object packet, ChannelPromise promise) {
        context.write(
                packet instanceof OutgoingPublish.Packet publish ? publish.assemble(context.alloc()) : packet, promise);
    }
}
