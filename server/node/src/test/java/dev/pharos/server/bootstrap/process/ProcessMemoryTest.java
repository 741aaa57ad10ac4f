package dev.pharos.server.bootstrap.process;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class ProcessMemoryTest {
    private static final long MEGA = 1L << 20;

    @Test
    void defaultHeapFitsIntoAContainerOfTwiceItsSize() {
        assertThatCode(() -> new ProcessMemory(256 * MEGA, 512 * MEGA).require())
                .doesNotThrowAnyException();
    }

    @Test
    void refusesAHeapThatIsTooSmall() {
        assertThatThrownBy(() -> new ProcessMemory(16 * MEGA, 512 * MEGA).require())
                .hasMessageStartingWith("too little memory: the maximum heap is 16 MB")
                .hasMessageContaining("at least 40 MB with JVM_XMX");
    }

    @Test
    void refusesAHeapThatFillsTheContainer() {
        assertThatThrownBy(() -> new ProcessMemory(256 * MEGA, 256 * MEGA).require())
                .hasMessageStartingWith(
                        "too little memory: this machine or container has 256 MB, and the heap"
                                + " alone may use 256 MB");
    }
}
