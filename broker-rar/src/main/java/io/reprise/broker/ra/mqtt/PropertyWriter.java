package io.reprise.broker.ra.mqtt;

import static io.netty.handler.codec.mqtt.MqttProperties.SUBSCRIPTION_IDENTIFIER;
import static io.netty.handler.codec.mqtt.MqttProperties.USER_PROPERTY;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.function.IntConsumer;

/** Encodes the properties of a PUBLISH, without their length field [MQTT 5 §2.2.2]. */
final class PropertyWriter {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream(16);

    void number(int id, int value, int widthBytes) {
        out.write(id);
        writeNumber(value, widthBytes);
    }

    void subscriptionIdentifier(int value) {
        out.write(SUBSCRIPTION_IDENTIFIER);
        writeVariable(value, out::write);
    }

    void text(int id, String value) {
        bytes(id, value.getBytes(UTF_8));
    }

    void bytes(int id, byte[] value) {
        number(id, value.length, 2);
        out.writeBytes(value);
    }

    void userProperty(String name, String value) {
        text(USER_PROPERTY, name);
        byte[] bytes = value.getBytes(UTF_8);
        writeNumber(bytes.length, 2);
        out.writeBytes(bytes);
    }

    private void writeNumber(int value, int widthBytes) {
        for (int i = widthBytes - 1; i >= 0; i--) {
            out.write(value >>> (i * Byte.SIZE));
        }
    }

    int size() {
        return out.size();
    }

    byte[] toByteArray() {
        return out.toByteArray();
    }

    /** Passes on the bytes of a Variable Byte Integer. */
    static void writeVariable(int value, IntConsumer bytes) {
        int rest = value;
        for (; rest > 0x7F; rest >>>= 7) {
            bytes.accept((rest & 0x7F) | 0x80);
        }
        bytes.accept(rest);
    }

    /** Returns the size of so many bytes together with their length, as a Variable Byte Integer. */
    static int withLength(int sizeBytes) {
        return sizeBytes + (Integer.SIZE - Integer.numberOfLeadingZeros(sizeBytes | 1) + 6) / 7;
    }
}
