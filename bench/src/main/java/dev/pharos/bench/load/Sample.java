package dev.pharos.bench.load;

import java.util.Comparator;
import java.util.List;

/** Result of one measurement window. */
record Sample(double perSecond, double cpuMicros, double p50Millis) {
    /** Returns the median by CPU time, which depends least on other load on the machine. */
    static Sample median(List<Sample> samples) {
        return samples.stream()
                .sorted(Comparator.comparingDouble(Sample::cpuMicros))
                .toList()
                .get(samples.size() / 2);
    }

    /**
     * Returns the result of windows of equal length as if they were one; the latency is their mean.
     */
    static Sample mean(List<Sample> samples) {
        double perSecond = samples.stream().mapToDouble(Sample::perSecond).sum();
        return new Sample(
                perSecond / samples.size(),
                samples.stream().mapToDouble(one -> one.cpuMicros * one.perSecond).sum()
                        / perSecond,
                samples.stream().mapToDouble(Sample::p50Millis).average().orElseThrow());
    }
}
