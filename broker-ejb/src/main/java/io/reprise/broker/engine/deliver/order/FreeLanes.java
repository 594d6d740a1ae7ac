package io.reprise.broker.engine.deliver.order;

import io.reprise.broker.engine.collection.CompactingBitmap;
import io.reprise.broker.engine.collection.LaneBounds;
import io.reprise.broker.engine.log.Lanes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * The ids of the {@link FreeMessages}, by lane. Each priority of a partition has two: one for the retries whose delay has ended, and an
 * ordinary one for all other messages. Their numbers are those of {@link Lanes}, with one bit for retries in place of the expiry. In
 * partition 0, a priority is therefore also its ordinary lane. Not thread-safe.
 */
final class FreeLanes {
    private static final int RETRIES = 1 << 4;

    /** The lanes of partition 0 are below this number. */
    static final int LIMIT = RETRIES + Lanes.PRIORITIES;

    /** Stands for every lane that has never had a message. */
    private final Roaring64Bitmap unused = new CompactingBitmap();

    /** Each array ends with the partition's highest lane that was ever used. */
    private final List<Roaring64Bitmap[]> partitions = new ArrayList<>();

    static int ordinary(int lane) {
        return Lanes.withPartition(Lanes.priority(lane), Lanes.partition(lane));
    }

    static int retries(int lane) {
        return ordinary(lane) | RETRIES;
    }

    static boolean isRetries(int lane) {
        return (lane & RETRIES) != 0;
    }

    /** The caller must not add to the result. */
    Roaring64Bitmap get(int lane) {
        int partition = Lanes.partition(lane);
        int index = Lanes.withPartition(lane, 0);
        return index < limit(partition) ? partitions.get(partition)[index] : unused;
    }

    Roaring64Bitmap getOrCreate(int lane) {
        if (get(lane) == unused) {
            int partition = Lanes.partition(lane);
            int index = Lanes.withPartition(lane, 0);
            while (partitions.size() <= partition) {
                partitions.add(new Roaring64Bitmap[0]);
            }
            Roaring64Bitmap[] grown = new Roaring64Bitmap[Math.max(index + 1, limit(partition))];
            Arrays.setAll(
                    grown, each -> each == index ? new CompactingBitmap() : get(Lanes.withPartition(each, partition)));
            partitions.set(partition, grown);
        }
        return get(lane);
    }

    private int limit(int partition) {
        return partition < partitions.size() ? partitions.get(partition).length : 0;
    }

    /** Returns the non-empty counterparts of a lane in all partitions. */
    List<Roaring64Bitmap> inAllPartitions(int lane) {
        return IntStream.range(0, partitions.size())
                .mapToObj(partition -> get(Lanes.withPartition(lane, partition)))
                .filter(ids -> !ids.isEmpty())
                .toList();
    }

    long size() {
        long size = 0;
        for (Roaring64Bitmap[] partition : partitions) {
            for (Roaring64Bitmap ids : partition) {
                size += ids.getLongCardinality();
            }
        }
        return size;
    }

    // ---- Searches in partition 0, which return LaneBounds.NONE for no lane ----

    int find(long msgId) {
        for (int lane = limit(0) - 1; lane >= 0; lane--) {
            if (get(lane) != unused && get(lane).contains(msgId)) {
                return lane;
            }
        }
        return LaneBounds.NONE;
    }

    int highestOrdinary() {
        return highestFrom(0);
    }

    int highestWithRetries() {
        return highestFrom(RETRIES);
    }

    private int highestFrom(int lowest) {
        for (int lane = Math.min(limit(0), lowest + Lanes.PRIORITIES) - 1; lane >= lowest; lane--) {
            if (!get(lane).isEmpty()) {
                return lane;
            }
        }
        return LaneBounds.NONE;
    }
}
