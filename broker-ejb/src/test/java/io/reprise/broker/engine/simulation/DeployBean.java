package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.spi.BeanFilters;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Deploys a bean with one subscription. Through every fault, the queue must then get what its beans and its administrator name, and no more. */
record DeployBean(String name, String bean, String filter, int node) implements Step {
    static DeployBean draw(RandomChoices choices) {
        return new DeployBean(
                choices.endpoint(), choices.pick("A", "A", "B"), choices.pick("t/0", "t/1", "t/>"), choices.node());
    }

    @Override
    public void apply(World world) {
        world.ledger
                .endpoint(name)
                .filter(endpoint -> endpoint.kind() == EndpointKind.QUEUE)
                .ifPresent(queue -> deploy(world, queue, TopicFilter.of(filter)));
    }

    private void deploy(World world, EndpointLedger queue, TopicFilter topics) {
        world.deployment
                .broker(node)
                .routing()
                .subscribeBean(
                        Caller.management(Broker.DEFAULT_VPN),
                        name,
                        new BeanFilters(bean, List.of(topics), BeanFilters.Occasion.DEPLOYED));
        queue.beansByFilter.values().forEach(beans -> beans.remove(bean));
        if (queue.filters.add(topics) || queue.beansByFilter.containsKey(topics)) {
            queue.beansByFilter
                    .computeIfAbsent(topics, added -> new HashSet<>())
                    .add(bean);
        }
        queue.filters.removeIf(each -> Set.of().equals(queue.beansByFilter.get(each)));
        queue.beansByFilter.keySet().retainAll(queue.filters);
        List<TopicFilter> actual =
                world.monitor().endpoint(EndpointKind.QUEUE, name).orElseThrow().subscriptions();
        Violation.check(
                Set.copyOf(actual).equals(queue.filters),
                "subscriptions of beans",
                "%s has %s instead of %s",
                name,
                actual,
                queue.filters);
    }
}
