package io.reprise.broker.engine.match;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** One search of a trie for a topic. It collects the id sets of the matching filters. Used once, by one thread. */
final class TrieWalk {
    private final String topic;
    private EndpointIds[] found = new EndpointIds[4];
    private int size;

    TrieWalk(String topic) {
        this.topic = topic;
    }

    /** Returns the ids whose filters match, without duplicates. */
    EndpointIds search(TrieNode root) {
        enterFirstLevel(root);
        return switch (size) {
            case 0 -> EndpointIds.none();
            case 1 -> found[0];
            default -> merged();
        };
    }

    /** Wildcards in the first level have special rules for topics that start with {@code #P2P} or {@code $}. */
    private void enterFirstLevel(TrieNode root) {
        boolean allowsPrefixWildcard = !topic.startsWith("#P2P");
        boolean allowsBareWildcard = allowsPrefixWildcard && !topic.startsWith("$");
        int to = levelEnd(0);
        if (allowsBareWildcard) {
            gather(root.multiLevelIds);
            step(root.any, to);
        }
        if (allowsPrefixWildcard) {
            stepPrefixes(root.prefixes, 0, to);
        }
        step(root.literals.find(topic, 0, to), to);
    }

    private void enter(TrieNode node, int from) {
        int to = levelEnd(from);
        gather(node.multiLevelIds);
        step(node.any, to);
        stepPrefixes(node.prefixes, from, to);
        step(node.literals.find(topic, from, to), to);
    }

    /** Descends into a child, if it exists. {@code to} is the end of the child's level in the topic. */
    private void step(@Nullable TrieNode child, int to) {
        if (child == null) {
            return;
        }
        if (to == topic.length()) {
            gather(child.exactIds);
        } else {
            enter(child, to + 1);
        }
    }

    private void stepPrefixes(PrefixNodes prefixes, int from, int to) {
        int hash = LevelHash.EMPTY;
        int position = from;
        for (int i = 0; i < prefixes.lengthCount(); i++) {
            int length = prefixes.length(i);
            if (length > to - from) {
                return;
            }
            while (position < from + length) {
                hash = LevelHash.next(hash, topic.charAt(position++));
            }
            step(prefixes.find(topic, from, position, hash), to);
        }
    }

    private int levelEnd(int from) {
        int slash = topic.indexOf('/', from);
        return slash < 0 ? topic.length() : slash;
    }

    private void gather(EndpointIds ids) {
        if (ids.isEmpty()) {
            return;
        }
        if (size == found.length) {
            found = Arrays.copyOf(found, size * 2);
        }
        found[size++] = ids;
    }

    private EndpointIds merged() {
        int total = 0;
        for (int i = 0; i < size; i++) {
            total += found[i].size();
        }
        long[] ids = new long[total];
        int position = 0;
        for (int i = 0; i < size; i++) {
            found[i].copyTo(ids, position);
            position += found[i].size();
        }
        return EndpointIds.ofDistinct(ids, ArrayIds.sortDistinct(ids, total));
    }
}
