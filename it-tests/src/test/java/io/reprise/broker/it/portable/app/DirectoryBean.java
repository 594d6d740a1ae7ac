package io.reprise.broker.it.portable.app;

import jakarta.annotation.Resource;
import jakarta.ejb.Remote;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.jms.Destination;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import java.util.ArrayList;
import java.util.List;

/** Returns destinations through a remote view, so the server copies them with the caller's class loader. */
@Stateless
@Remote(DirectoryBean.View.class)
public class DirectoryBean {
    @Inject
    private JMSContext context;

    @Resource(lookup = CommandServlet.REPLIES)
    private Queue queue;

    @Resource(lookup = CommandServlet.EVENTS)
    private Topic topic;

    public interface View {
        List<Destination> destinations();
    }

    public List<Destination> destinations() {
        return new ArrayList<>(
                List.of(queue, topic, context.createQueue("commandReplies"), context.createTopic("commandEvents")));
    }
}
