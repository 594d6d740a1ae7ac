package io.reprise.broker.engine.slot;

import io.reprise.broker.engine.store.SlotStore;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.spi.SlotTrailer;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts and authenticates units with AES-GCM, so that a database user who may write slots can neither read nor forge one
 * [LOG.md L36]. A sealed unit is its lease's stamp followed by the cipher text, and is valid only for its slot and sequence. Thread-safe.
 */
final class SlotCipher {
    static final int KEY_BYTES = 16;

    private static final int TAG_BYTES = 16;

    private final SecretKeySpec key;

    /** Creating a cipher costs more than encrypting a small unit. There are only as many as were needed at one time. */
    private final Queue<Cipher> idle = new ConcurrentLinkedQueue<>();

    SlotCipher(byte[] key) {
        this.key = new SecretKeySpec(key, "AES");
    }

    /** Reads or creates the VPN's key. */
    static SlotCipher of(SlotStore store) {
        return new SlotCipher(store.key(randomKey()));
    }

    static byte[] randomKey() {
        byte[] key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        return key;
    }

    byte[] seal(SlotLease.Id lease, long sequence, SlotUnit unit) {
        return encrypt(lease, sequence, unit.encode());
    }

    /** Stamps are positive, so the negated one gives the receipt a nonce that no unit has. */
    byte[] seal(SlotLease.Id lease, long sequence, SlotUnit unit, SlotReceipt receipt) {
        byte[] sealed = encrypt(new SlotLease.Id(lease.slot(), -lease.stamp()), sequence, receipt.encode());
        return new SlotTrailer(lease.stamp(), sealed).appendTo(seal(lease, sequence, unit));
    }

    private byte[] encrypt(SlotLease.Id lease, long sequence, byte[] plain) {
        byte[] sealed = new byte[Long.BYTES + plain.length + TAG_BYTES];
        ByteBuffer.wrap(sealed).putLong(lease.stamp());
        try {
            Cipher cipher = cipher(Cipher.ENCRYPT_MODE, lease, sequence);
            cipher.doFinal(plain, 0, plain.length, sealed, Long.BYTES);
            idle.add(cipher);
            return sealed;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM is not available", e);
        }
    }

    /** Returns null unless this VPN sealed the unit for this lease and sequence. */
    @Nullable
    SlotUnit open(SlotLease.Id lease, long sequence, byte[] sealed) {
        int length = sealed.length
                - SlotTrailer.of(sealed).map(SlotTrailer::sizeBytes).orElse(0);
        byte[] plain = lease.stamp() > 0 ? decrypt(lease, sequence, sealed, length) : null;
        return plain == null ? null : SlotUnit.decode(plain);
    }

    /** Returns null unless this VPN sealed the receipt for this slot and sequence. */
    @Nullable
    SlotReceipt openReceipt(long slot, long sequence, byte[] sealed) {
        long stamp = sealed.length < Long.BYTES ? 0 : ByteBuffer.wrap(sealed).getLong();
        byte[] plain = stamp < 0 ? decrypt(new SlotLease.Id(slot, stamp), sequence, sealed, sealed.length) : null;
        return plain == null ? null : SlotReceipt.decode(plain);
    }

    private byte @Nullable [] decrypt(SlotLease.Id lease, long sequence, byte[] sealed, int length) {
        if (length < Long.BYTES + TAG_BYTES) {
            return null;
        }
        try {
            return cipher(Cipher.DECRYPT_MODE, lease, sequence).doFinal(sealed, Long.BYTES, length - Long.BYTES);
        } catch (AEADBadTagException forged) {
            return null;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM is not available", e);
        }
    }

    private Cipher cipher(int mode, SlotLease.Id lease, long sequence) throws GeneralSecurityException {
        Cipher reused = idle.poll();
        Cipher cipher = reused == null ? Cipher.getInstance("AES/GCM/NoPadding") : reused;
        byte[] nonce = ByteBuffer.allocate(12)
                .putLong(lease.stamp())
                .putInt((int) sequence)
                .array();
        cipher.init(mode, key, new GCMParameterSpec(8 * TAG_BYTES, nonce));
        cipher.updateAAD(
                ByteBuffer.allocate(16).putLong(lease.slot()).putLong(sequence).array());
        return cipher;
    }
}
