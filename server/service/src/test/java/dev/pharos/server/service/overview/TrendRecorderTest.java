package dev.pharos.server.service.overview;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.spi.cluster.TrendSample;
import org.junit.jupiter.api.Test;

final class TrendRecorderTest {
    private long seconds;
    private long requests;
    private final TrendRecorder recorder =
            new TrendRecorder(
                    () ->
                            new TrendSample(
                                    seconds / 60,
                                    1,
                                    0,
                                    0,
                                    new TrendSample.Activity(seconds * 1000, requests, 0, 0)));

    @Test
    void keepsOnlyOneDay() {
        for (seconds = 0; seconds < 3 * 86_400; seconds += 30) {
            recorder.record();
        }
        assertThat(recorder.since(0)).hasSize(1440);
    }

    @Test
    void addsUpTheReadingsOfAMinute() {
        seconds = 10;
        requests = 100;
        recorder.record();
        seconds = 40;
        requests = 120;
        assertThat(TrendService.perSecond(recorder.since(0), TrendSample.Activity::requests))
                .isEqualTo(3);
    }

    @Test
    void dropsTheFutureWhenTheClockIsSetBack() {
        seconds = 600;
        recorder.record();
        seconds = 60;
        assertThat(recorder.since(0)).extracting(TrendSample::minute).containsExactly(1L);
    }
}
