package io.reprise.broker.engine.cluster.link;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.LinkHandler;
import io.reprise.broker.engine.cluster.LinkService;
import io.reprise.broker.engine.cluster.Peers;
import io.reprise.broker.engine.cluster.Reply;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.engine.owner.Membership;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.UpgradeSpi;
import io.reprise.broker.model.work.Uninterruptibly;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps one {@link ClusterLink} to every other member. Thread-safe. */
public final class PeerLinks implements Peers, LinkService {
    private static final Duration HANDSHAKE_WAIT = Duration.ofSeconds(5);

    private final Membership membership;
    private final Object maintained = new Object();
    private final Map<String, ClusterLink> byAddress = new ConcurrentHashMap<>();
    private final Map<String, Function<byte[], CompletableFuture<byte[]>>> topics = new ConcurrentHashMap<>();
    private volatile Peer self;

    public PeerLinks(String node, String transactionNodeId, UpgradeSpi.Release release, Membership membership) {
        this.membership = membership;
        self = new Peer(node, "", transactionNodeId, release);
    }

    /** Opens a link to each member that has none. One thread at a time. */
    public void maintain(Links links, String ownAddress) {
        self = new Peer(self.node(), ownAddress, self.transactionNodeId(), self.release());
        byAddress.values().removeIf(link -> link.endReason() != null);
        for (String member : links.members()) {
            if (!member.equals(ownAddress)) {
                byAddress.computeIfAbsent(member, address -> links.open(address, Links.NO_VPN));
            }
        }
        synchronized (maintained) {
            maintained.notifyAll();
        }
    }

    @Override
    public String node() {
        return self.node();
    }

    @Override
    public List<Peer> members() {
        Stream<Peer> others = open().map(link -> new Peer(
                link.peerNode(),
                link.member(),
                link.terms().peer().transactionNodeId(),
                link.terms().peerRelease()));
        return Stream.concat(Stream.of(self), others)
                .sorted(Comparator.comparing(Peer::node))
                .toList();
    }

    @Override
    public List<Peer> awaitMembers(Predicate<Peer> wanted) {
        synchronized (maintained) {
            Uninterruptibly.awaitCondition(
                    maintained,
                    () -> members().size() >= membership.members().size()
                            || members().stream().anyMatch(wanted),
                    HANDSHAKE_WAIT.toNanos());
        }
        return members();
    }

    private Stream<ClusterLink> open() {
        return byAddress.values().stream().filter(Link::isOpen);
    }

    @Override
    public void serve(String topic, Function<byte[], CompletableFuture<byte[]>> handler) {
        topics.put(topic, handler);
    }

    @Override
    public CompletableFuture<byte[]> request(String node, String topic, byte[] request) {
        byte[] frame = new WireWriter(request.length + 32)
                .writeString(topic)
                .writeBytes(request)
                .toByteArray();
        return open().filter(link -> link.peerNode().equals(node))
                .findFirst()
                .map(link -> link.request(ServiceId.PEER, frame).thenApply(WireReader::readBytes))
                .orElseGet(() -> missing("Node '" + node + "' is not in the cluster"));
    }

    private static CompletableFuture<byte[]> missing(String text) {
        return CompletableFuture.failedFuture(new BrokerException(ErrorCode.NOT_FOUND, text));
    }

    @Override
    public ServiceId id() {
        return ServiceId.PEER;
    }

    @Override
    public LinkHandler atOwner(Link link, BrokerSpi local) {
        return new LinkHandler() {
            @Override
            public void requested(WireReader frame, Reply reply) {
                String topic = frame.readString();
                var handler =
                        topics.getOrDefault(topic, any -> missing("Node '" + node() + "' does not serve " + topic));
                var unused = CompletableFuture.completedFuture(frame.readBytes())
                        .thenComposeAsync(handler, link.workers())
                        .whenComplete((answer, failure) -> answer(reply, answer, failure));
            }
        };
    }

    private static void answer(Reply reply, byte[] answer, @Nullable Throwable failure) {
        if (failure == null) {
            reply.answer(new WireWriter(answer.length + 8).writeBytes(answer).toByteArray());
        } else {
            reply.fail(failure.getCause() instanceof RuntimeException cause ? cause : new CompletionException(failure));
        }
    }
}
