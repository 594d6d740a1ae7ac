package io.reprise.broker.engine.live;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Subject}s by topic. One hash table of a million would stop the loop whenever it doubles, so there are many small ones. Used
 * only by the {@link LiveLoop}.
 */
final class SubjectTable {
    private static final int PART_BITS = 8;

    private final List<Map<String, Subject>> parts = Stream.<Map<String, Subject>>generate(HashMap::new)
            .limit(1 << PART_BITS)
            .toList();
    private int size;

    int size() {
        return size;
    }

    @Nullable
    Subject get(String topic) {
        return partOf(topic).get(topic);
    }

    Subject getOrCreate(String topic) {
        Subject subject = get(topic);
        if (subject == null) {
            subject = new Subject(topic);
            partOf(topic).put(topic, subject);
            size++;
        }
        return subject;
    }

    void remove(Subject subject) {
        size -= partOf(subject.topic).remove(subject.topic, subject) ? 1 : 0;
    }

    List<Subject> copy() {
        return parts.stream().flatMap(part -> part.values().stream()).toList();
    }

    /** Mixes the hash twice. Numbered topics would otherwise fill the parts so evenly that all of them doubled at once. */
    private Map<String, Subject> partOf(String topic) {
        int mixed = topic.hashCode() * 0x9E3779B9;
        return parts.get(((mixed ^ (mixed >>> 16)) * 0x9E3779B9) >>> (Integer.SIZE - PART_BITS));
    }
}
