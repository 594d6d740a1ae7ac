package io.reprise.broker.ra.core.message;

import static java.io.ObjectStreamConstants.SC_BLOCK_DATA;
import static java.io.ObjectStreamConstants.SC_EXTERNALIZABLE;
import static java.io.ObjectStreamConstants.SC_WRITE_METHOD;
import static java.io.ObjectStreamConstants.STREAM_MAGIC;
import static java.io.ObjectStreamConstants.STREAM_VERSION;
import static java.io.ObjectStreamConstants.TC_ARRAY;
import static java.io.ObjectStreamConstants.TC_BLOCKDATA;
import static java.io.ObjectStreamConstants.TC_BLOCKDATALONG;
import static java.io.ObjectStreamConstants.TC_CLASS;
import static java.io.ObjectStreamConstants.TC_CLASSDESC;
import static java.io.ObjectStreamConstants.TC_ENDBLOCKDATA;
import static java.io.ObjectStreamConstants.TC_ENUM;
import static java.io.ObjectStreamConstants.TC_LONGSTRING;
import static java.io.ObjectStreamConstants.TC_NULL;
import static java.io.ObjectStreamConstants.TC_OBJECT;
import static java.io.ObjectStreamConstants.TC_PROXYCLASSDESC;
import static java.io.ObjectStreamConstants.TC_REFERENCE;
import static java.io.ObjectStreamConstants.TC_STRING;
import static java.io.ObjectStreamConstants.baseWireHandle;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds objects in a Java serialization stream by its grammar, without loading a class or creating an object of it. The stream numbers its
 * objects, strings and class descriptors in the order of their appearance, and refers back to them by these <i>handles</i>
 * [Java Object Serialization Specification §6.4].
 */
final class SerializedGraph {
    private static final int MAX_DEPTH = 300;
    private static final int MAX_CLASS_LEVELS = 64;

    private final int sizeBytes;
    private final DataInputStream in;
    private final Predicate<String> wanted;
    private final List<@Nullable Object> byHandle = new ArrayList<>();
    private final List<Found> found = new ArrayList<>();
    private final IntStream.Builder references = IntStream.builder();
    private int depth;

    /**
     * An object of a wanted class.
     *
     * @param field the field that has it; empty for an element, or for what a class writes itself
     * @param firstHandle the handle that was next at {@code offset}, which the object's class descriptor may have taken
     * @param address its field {@code address}, or what {@code writeExternal} wrote as UTF
     */
    record Found(String className, String field, int offset, int firstHandle, int handle, String address) {}

    /** @param referenceOffsets where the four bytes of each reference to a handle are */
    record Contents(List<Found> objects, int[] referenceOffsets) {}

    private record Field(char type, String name) {}

    /** @param levels the number of classes from this one to its topmost serializable superclass */
    private record Descriptor(
            String name,
            int flags,
            List<Field> fields,
            @Nullable Descriptor parent,
            int levels) {}

    private SerializedGraph(byte[] stream, Predicate<String> wanted) {
        this.sizeBytes = stream.length;
        this.in = new DataInputStream(new ByteArrayInputStream(stream));
        this.wanted = wanted;
    }

    /** Throws for a stream that is malformed or too deep, or that only its own classes can read. */
    static Contents read(byte[] stream, Predicate<String> wantedClass) throws IOException {
        SerializedGraph graph = new SerializedGraph(stream, wantedClass);
        require(graph.in.readShort() == STREAM_MAGIC && graph.in.readShort() == STREAM_VERSION);
        graph.value("");
        require(graph.in.available() == 0);
        return new Contents(graph.found, graph.references.build().toArray());
    }

    private @Nullable Object value(String field) throws IOException {
        return value(in.readByte(), field);
    }

    /** Returns a string or a descriptor, and null for anything else. */
    private @Nullable Object value(byte tag, String field) throws IOException {
        require(++depth <= MAX_DEPTH);
        Object result = null;
        switch (tag) {
            case TC_NULL -> {}
            case TC_REFERENCE -> result = reference();
            case TC_STRING -> {
                result = in.readUTF();
                assignHandle(result);
            }
            case TC_LONGSTRING -> {
                skip(in.readLong());
                assignHandle(null);
            }
            case TC_CLASSDESC, TC_PROXYCLASSDESC -> result = newDescriptor(tag == TC_PROXYCLASSDESC);
            case TC_CLASS, TC_ENUM -> {
                descriptor();
                assignHandle(null);
                if (tag == TC_ENUM) {
                    value("");
                }
            }
            case TC_ARRAY -> array();
            case TC_OBJECT -> object(field);
            default -> require(false);
        }
        depth--;
        return result;
    }

    private @Nullable Object reference() throws IOException {
        references.add(offset());
        int handle = in.readInt() - baseWireHandle;
        require(handle >= 0 && handle < byHandle.size());
        return byHandle.get(handle);
    }

    private Descriptor newDescriptor(boolean proxy) throws IOException {
        int handle = assignHandle(null);
        String name = "";
        int flags = 0;
        List<Field> fields = new ArrayList<>();
        if (proxy) {
            for (int interfaces = in.readInt(); interfaces > 0; interfaces--) {
                in.readUTF();
            }
        } else {
            name = in.readUTF();
            in.readLong();
            flags = in.readByte();
            for (int count = in.readShort(); count > 0; count--) {
                fields.add(field());
            }
        }
        skipCustomData();
        Descriptor parent = value("") instanceof Descriptor superclass ? superclass : null;
        Descriptor descriptor = new Descriptor(name, flags, fields, parent, parent == null ? 1 : parent.levels() + 1);
        require(descriptor.levels() <= MAX_CLASS_LEVELS);
        byHandle.set(handle, descriptor);
        return descriptor;
    }

    private Field field() throws IOException {
        Field field = new Field((char) in.readByte(), in.readUTF());
        if (primitiveBytes(field.type()) == 0) {
            value("");
        }
        return field;
    }

    private Descriptor descriptor() throws IOException {
        if (value("") instanceof Descriptor descriptor) {
            return descriptor;
        }
        throw new StreamCorruptedException("A class descriptor is missing");
    }

    private void array() throws IOException {
        String type = descriptor().name();
        assignHandle(null);
        int length = in.readInt();
        require(type.length() > 1);
        int elementBytes = primitiveBytes(type.charAt(1));
        skip((long) length * elementBytes);
        for (int i = 0; elementBytes == 0 && i < length; i++) {
            value("");
        }
    }

    private void object(String field) throws IOException {
        int offset = offset() - 1;
        int firstHandle = byHandle.size();
        Descriptor type = descriptor();
        int handle = assignHandle(null);
        boolean isWanted = wanted.test(type.name());
        String address = (type.flags() & SC_EXTERNALIZABLE) != 0 ? externalData(type, isWanted) : fieldValues(type);
        if (isWanted && address != null) {
            found.add(new Found(type.name(), field, offset, firstHandle, handle, address));
        }
    }

    private @Nullable String externalData(Descriptor type, boolean isWanted) throws IOException {
        require((type.flags() & SC_BLOCK_DATA) != 0);
        if (!isWanted) {
            skipCustomData();
            return null;
        }
        byte tag = in.readByte();
        require(tag == TC_BLOCKDATA || tag == TC_BLOCKDATALONG);
        blockLength(tag);
        String address = in.readUTF();
        require(in.readByte() == TC_ENDBLOCKDATA);
        return address;
    }

    /** Returns the string in the field {@code address}, if there is one. */
    private @Nullable String fieldValues(Descriptor type) throws IOException {
        String address = type.parent() == null ? null : inherited(type.parent());
        for (Field field : type.fields()) {
            int bytes = primitiveBytes(field.type());
            if (bytes > 0) {
                skip(bytes);
            } else if (value(field.name()) instanceof String text
                    && field.name().equals("address")) {
                address = text;
            }
        }
        if ((type.flags() & SC_WRITE_METHOD) != 0) {
            skipCustomData();
        }
        return address;
    }

    private @Nullable String inherited(Descriptor superclass) throws IOException {
        require(++depth <= MAX_DEPTH);
        String address = fieldValues(superclass);
        depth--;
        return address;
    }

    private void skipCustomData() throws IOException {
        for (byte tag = in.readByte(); tag != TC_ENDBLOCKDATA; tag = in.readByte()) {
            if (tag == TC_BLOCKDATA || tag == TC_BLOCKDATALONG) {
                skip(blockLength(tag));
            } else {
                value(tag, "");
            }
        }
    }

    private int blockLength(byte tag) throws IOException {
        return tag == TC_BLOCKDATA ? in.readUnsignedByte() : in.readInt();
    }

    /** Returns 0 for an object or an array. */
    private static int primitiveBytes(char type) {
        return switch (type) {
            case 'B', 'Z' -> 1;
            case 'C', 'S' -> 2;
            case 'I', 'F' -> 4;
            case 'J', 'D' -> 8;
            default -> 0;
        };
    }

    private int assignHandle(@Nullable Object value) {
        byHandle.add(value);
        return byHandle.size() - 1;
    }

    private int offset() throws IOException {
        return sizeBytes - in.available();
    }

    private void skip(long bytes) throws IOException {
        require(bytes >= 0);
        in.skipNBytes(bytes);
    }

    private static void require(boolean condition) throws StreamCorruptedException {
        if (!condition) {
            throw new StreamCorruptedException("The stream cannot be read without its classes");
        }
    }
}
