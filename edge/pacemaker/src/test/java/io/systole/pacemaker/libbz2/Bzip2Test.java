package io.systole.pacemaker.libbz2;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Random;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class Bzip2Test {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, Bzip2Stream.PIECE, Bzip2Stream.PIECE + 1, 350_000})
    void whatIsCompressedIsReadAgainHereAndByAnotherLibrary(int length) throws IOException {
        assumeTrue(Bzip2Stream.isInstalled(), "libbz2 is not installed: apt install libbz2-1.0");
        byte[] text = new byte[length];
        new Random(length).nextBytes(text);
        var compressed = new ByteArrayOutputStream();
        try (var out = Bzip2.compressing(compressed, 1)) {
            out.write(text);
        }
        try (var here = Bzip2.decompressing(compressed.toByteArray());
                var other =
                        new BZip2CompressorInputStream(
                                new ByteArrayInputStream(compressed.toByteArray()))) {
            assertArrayEquals(text, here.readAllBytes());
            assertArrayEquals(text, other.readAllBytes());
        }
    }
}
