package io.reprise.broker.engine.match;

import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A trie node for the filters that start with the same levels. {@code key} is the last of those levels. Immutable. */
final class TrieNode extends TextMap.Entry {
    /** The children that match a level exactly. */
    final TextMap<TrieNode> literals;

    /** The children that match a level by prefix. */
    final PrefixNodes prefixes;

    /** The child for the single-level wildcard. */
    final @Nullable TrieNode any;

    /** The endpoints whose filters end at this node. */
    final EndpointIds exactIds;

    /** The endpoints whose filters end with {@code />} after this node. */
    final EndpointIds multiLevelIds;

    private TrieNode(
            String key,
            TextMap<TrieNode> literals,
            PrefixNodes prefixes,
            @Nullable TrieNode any,
            EndpointIds exactIds,
            EndpointIds multiLevelIds) {
        super(key);
        this.literals = literals;
        this.prefixes = prefixes;
        this.any = any;
        this.exactIds = exactIds;
        this.multiLevelIds = multiLevelIds;
    }

    static TrieNode empty(String key) {
        return new TrieNode(key, TextMap.empty(), PrefixNodes.NONE, null, EndpointIds.none(), EndpointIds.none());
    }

    boolean isEmpty() {
        return exactIds.isEmpty() && multiLevelIds.isEmpty() && any == null && literals.isEmpty() && prefixes.isEmpty();
    }

    /**
     * Returns a node with the ids of one filter changed, or this node if nothing changed. Only the filter's path is
     * copied; its first {@code depth} levels lead to this node.
     */
    TrieNode update(List<FilterLevel> levels, int depth, UnaryOperator<EndpointIds> change) {
        if (depth == levels.size()) {
            EndpointIds ids = change.apply(exactIds);
            return ids == exactIds ? this : new TrieNode(key, literals, prefixes, any, ids, multiLevelIds);
        }
        FilterLevel level = levels.get(depth);
        if (level instanceof FilterLevel.Literal literal) {
            return updateLiteral(literal.text(), levels, depth, change);
        }
        if (level instanceof FilterLevel.Prefix prefix) {
            return updatePrefix(prefix.text(), levels, depth, change);
        }
        if (level instanceof FilterLevel.Any) {
            return updateAny(levels, depth, change);
        }
        EndpointIds ids = change.apply(multiLevelIds);
        return ids == multiLevelIds ? this : new TrieNode(key, literals, prefixes, any, exactIds, ids);
    }

    private TrieNode updateLiteral(
            String text, List<FilterLevel> levels, int depth, UnaryOperator<EndpointIds> change) {
        TrieNode child = orEmpty(literals.find(text, 0, text.length()), text);
        TrieNode changed = child.update(levels, depth + 1, change);
        if (changed == child) {
            return this;
        }
        TextMap<TrieNode> children = changed.isEmpty() ? literals.without(text) : literals.with(changed);
        return new TrieNode(key, children, prefixes, any, exactIds, multiLevelIds);
    }

    private TrieNode updatePrefix(String text, List<FilterLevel> levels, int depth, UnaryOperator<EndpointIds> change) {
        TrieNode child = orEmpty(prefixes.get(text), text);
        TrieNode changed = child.update(levels, depth + 1, change);
        if (changed == child) {
            return this;
        }
        PrefixNodes children = changed.isEmpty() ? prefixes.without(text) : prefixes.with(changed);
        return new TrieNode(key, literals, children, any, exactIds, multiLevelIds);
    }

    private TrieNode updateAny(List<FilterLevel> levels, int depth, UnaryOperator<EndpointIds> change) {
        TrieNode child = orEmpty(any, "*");
        TrieNode changed = child.update(levels, depth + 1, change);
        if (changed == child) {
            return this;
        }
        return new TrieNode(key, literals, prefixes, changed.isEmpty() ? null : changed, exactIds, multiLevelIds);
    }

    private static TrieNode orEmpty(@Nullable TrieNode node, String key) {
        return node == null ? empty(key) : node;
    }
}
