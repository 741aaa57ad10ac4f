package dev.pharos.server.files;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.Charset;
import java.nio.file.FileSystemException;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * An error code of the operating system for which Java has no exception type.
 *
 * <p>The JDK drops the code, and keeps only the text that {@code strerror} returns for it. The C
 * library of Linux translates that text into the language of the locale. So this class asks the
 * same function what a code looks like in this process.
 */
public enum SystemError {
    ACCESS_DENIED(13, "Permission denied"),
    NO_SPACE(28, "No space left on device"),
    ADDRESS_IN_USE(98, "Address already in use"),
    ADDRESS_NOT_AVAILABLE(99, "assign requested address"),
    QUOTA_EXCEEDED(122, "quota exceeded");

    private static final int TEXT_BYTES_MAX = 1024;

    private final int linuxCode;

    /** The part of the untranslated text that macOS and Windows share with Linux. */
    private final String untranslated;

    SystemError(int linuxCode, String untranslated) {
        this.linuxCode = linuxCode;
        this.untranslated = untranslated;
    }

    /** Returns whether this error has caused the failure, directly or through its causes. */
    public boolean hasCaused(Throwable failure) {
        String text = text();
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .map(
                        one ->
                                one instanceof FileSystemException file
                                        ? file.getReason()
                                        : one.getMessage())
                .anyMatch(reason -> reason != null && reason.contains(text));
    }

    @SuppressWarnings("restricted") // The scripts allow native access.
    private String text() {
        if (!System.getProperty("os.name").equals("Linux")) {
            return untranslated;
        }
        try {
            Linker linker = Linker.nativeLinker();
            MethodHandle strerror =
                    linker.downcallHandle(
                            linker.defaultLookup().findOrThrow("strerror"),
                            FunctionDescriptor.of(ADDRESS, JAVA_INT));
            MemorySegment text =
                    ((MemorySegment) strerror.invokeExact(linuxCode)).reinterpret(TEXT_BYTES_MAX);
            int length = 0;
            while (text.get(JAVA_BYTE, length) != 0) {
                length++;
            }
            // MemorySegment.getString cannot read charsets such as GBK.
            return new String(
                    text.asSlice(0, length).toArray(JAVA_BYTE),
                    Charset.forName(System.getProperty("native.encoding")));
        } catch (Throwable _) {
            // This JVM cannot call native functions.
            return untranslated;
        }
    }
}
