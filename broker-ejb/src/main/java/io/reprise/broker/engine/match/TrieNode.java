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
    final EndpointIds here;

    /** The endpoints whose filters end with {@code />} after this node. */
    final EndpointIds further;

    private TrieNode(
            String key,
            TextMap<TrieNode> literals,
            PrefixNodes prefixes,
            @Nullable TrieNode any,
            EndpointIds here,
            EndpointIds further) {
        super(key);
        this.literals = literals;
        this.prefixes = prefixes;
        this.any = any;
        this.here = here;
        this.further = further;
    }

    static TrieNode empty(String key) {
        return new TrieNode(key, TextMap.empty(), PrefixNodes.NONE, null, EndpointIds.none(), EndpointIds.none());
    }

    boolean isEmpty() {
        return here.isEmpty() && further.isEmpty() && any == null && literals.isEmpty() && prefixes.isEmpty();
    }

    /**
     * Returns a node with the ids of one filter changed, or this node if nothing changed. Only the nodes on the
     * filter's path are copied.
     *
     * @param levels the filter's levels
     * @param depth the number of levels that lead to this node
     */
    TrieNode changed(List<FilterLevel> levels, int depth, UnaryOperator<EndpointIds> change) {
        if (depth == levels.size()) {
            EndpointIds ids = change.apply(here);
            return ids == here ? this : new TrieNode(key, literals, prefixes, any, ids, further);
        }
        FilterLevel level = levels.get(depth);
        if (level instanceof FilterLevel.Literal literal) {
            return changedLiteral(literal.text(), levels, depth, change);
        }
        if (level instanceof FilterLevel.Prefix prefix) {
            return changedPrefix(prefix.text(), levels, depth, change);
        }
        if (level instanceof FilterLevel.Any) {
            return changedAny(levels, depth, change);
        }
        EndpointIds ids = change.apply(further);
        return ids == further ? this : new TrieNode(key, literals, prefixes, any, here, ids);
    }

    private TrieNode changedLiteral(
            String text, List<FilterLevel> levels, int depth, UnaryOperator<EndpointIds> change) {
        TrieNode child = orEmpty(literals.find(text, 0, text.length()), text);
        TrieNode changed = child.changed(levels, depth + 1, change);
        if (changed == child) {
            return this;
        }
        TextMap<TrieNode> children = changed.isEmpty() ? literals.without(text) : literals.with(changed);
        return new TrieNode(key, children, prefixes, any, here, further);
    }

    private TrieNode changedPrefix(
            String text, List<FilterLevel> levels, int depth, UnaryOperator<EndpointIds> change) {
        TrieNode child = orEmpty(prefixes.get(text), text);
        TrieNode changed = child.changed(levels, depth + 1, change);
        if (changed == child) {
            return this;
        }
        PrefixNodes children = changed.isEmpty() ? prefixes.without(text) : prefixes.with(changed);
        return new TrieNode(key, literals, children, any, here, further);
    }

    private TrieNode changedAny(List<FilterLevel> levels, int depth, UnaryOperator<EndpointIds> change) {
        TrieNode child = orEmpty(any, "*");
        TrieNode changed = child.changed(levels, depth + 1, change);
        if (changed == child) {
            return this;
        }
        return new TrieNode(key, literals, prefixes, changed.isEmpty() ? null : changed, here, further);
    }

    private static TrieNode orEmpty(@Nullable TrieNode node, String key) {
        return node == null ? empty(key) : node;
    }
}
