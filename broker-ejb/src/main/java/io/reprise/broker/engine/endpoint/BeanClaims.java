package io.reprise.broker.engine.endpoint;

import io.reprise.broker.model.spi.BeanFilters;
import io.reprise.broker.model.spi.BeanFilters.Occasion;
import io.reprise.broker.model.topic.TopicFilter;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The subscriptions that beans have added to a queue, and the beans that want each. A bean that is down is still owed its messages, so a
 * <em>claim</em> lasts until the same bean is deployed with other filters. A subscription without claims is <em>released</em>. Those of an
 * administrator are not listed. Immutable.
 *
 * @param byFilter each claim is a bean's class and a digest of all its filters
 */
public record BeanClaims(Map<TopicFilter, Set<String>> byFilter) {
    public static final BeanClaims NONE = new BeanClaims(Map.of());

    /** A subscription with more claims is kept like an administrator's. */
    private static final int MAX_CLAIMS = 100;

    private static final String STORED_PREFIX = "subscription:";

    public BeanClaims {
        byFilter = byFilter.entrySet().stream()
                .filter(each -> each.getValue().size() <= MAX_CLAIMS)
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, each -> Set.copyOf(each.getValue())));
    }

    /** @param present the queue's subscriptions, to which the caller adds the bean's missing ones */
    public BeanClaims after(BeanFilters request, Collection<TopicFilter> present) {
        String ofBean = request.bean() + "#";
        String claim = ofBean + digest(request.filters());
        boolean replaces = request.occasion() == Occasion.DEPLOYED
                && byFilter.values().stream().noneMatch(claims -> claims.contains(claim));
        Map<TopicFilter, Set<String>> changed = new HashMap<>();
        byFilter.forEach((filter, claims) -> changed.put(filter, new HashSet<>(claims)));
        if (replaces) {
            changed.values().forEach(claims -> claims.removeIf(each -> each.startsWith(ofBean)));
        }
        Set<TopicFilter> existing = new HashSet<>(present);
        for (TopicFilter filter : request.filters()) {
            if (!existing.contains(filter) || (changed.containsKey(filter) && request.occasion() != Occasion.RESUMED)) {
                changed.computeIfAbsent(filter, missing -> new HashSet<>()).add(claim);
            }
        }
        return new BeanClaims(changed);
    }

    private static UUID digest(Collection<TopicFilter> filters) {
        String text = filters.stream().map(TopicFilter::text).sorted().collect(Collectors.joining(","));
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    public Set<TopicFilter> released() {
        return byFilter.entrySet().stream()
                .filter(each -> each.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Forgets subscriptions that are removed, or that an administrator has taken over. */
    public BeanClaims without(Collection<TopicFilter> filters) {
        Map<TopicFilter, Set<String>> changed = new HashMap<>(byFilter);
        filters.forEach(changed::remove);
        return new BeanClaims(changed);
    }

    BeanClaims onlyOf(Collection<TopicFilter> filters) {
        Map<TopicFilter, Set<String>> changed = new HashMap<>(byFilter);
        changed.keySet().retainAll(new HashSet<>(filters));
        return new BeanClaims(changed);
    }

    void addTo(Map<String, String> stored) {
        byFilter.forEach(
                (filter, claims) -> stored.put(STORED_PREFIX + filter.text(), String.join(" ", new TreeSet<>(claims))));
    }

    /** Removes from the stored sources what {@link #addTo} has added. */
    static BeanClaims takeFrom(Map<String, String> stored) {
        Map<TopicFilter, Set<String>> byFilter = new HashMap<>();
        stored.forEach((key, claims) -> {
            if (key.startsWith(STORED_PREFIX)) {
                byFilter.put(
                        TopicFilter.of(key.substring(STORED_PREFIX.length())),
                        claims.isEmpty() ? Set.of() : Set.of(claims.split(" ", -1)));
            }
        });
        stored.keySet().removeIf(key -> key.startsWith(STORED_PREFIX));
        return new BeanClaims(byFilter);
    }
}
