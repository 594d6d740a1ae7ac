package io.reprise.broker.cli.argument;

import picocli.CommandLine.ITypeConverter;

/** Converts a quota such as {@code 10GB}. A plain number is in MB. */
public final class Megabytes implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
        return new Count().convert(Long.toString(Durations.in("MB", text)));
    }
}
