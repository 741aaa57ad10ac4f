package dev.pharos.server.metrics;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Renders the metrics of a node in the Prometheus text format.
 *
 * <p>The metrics libraries are loaded on the first request, so they do not slow down the start, and
 * use no memory on nodes that are not monitored. As a result, garbage collection pauses are counted
 * only from the first request.
 */
public final class PrometheusPage implements AutoCloseable {
    /** The content type of the page. */
    public static final String TYPE = "text/plain;version=0.0.4;charset=utf-8";

    private final Meters meters;
    private final Supplier<NodeGauges> gauges;
    private @Nullable Libraries libraries;
    private boolean closed;

    /** The Micrometer objects, which are created when the metrics are first requested. */
    private record Libraries(PrometheusMeterRegistry registry, JvmGcMetrics pauses) {
        static Libraries of(NacosMetrics names) {
            PrometheusMeterRegistry registry =
                    new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
            registry.getPrometheusRegistry().register(names);
            JvmGcMetrics pauses = new JvmGcMetrics();
            List<MeterBinder> binders =
                    List.of(
                            pauses,
                            new JvmMemoryMetrics(),
                            new JvmThreadMetrics(),
                            new ClassLoaderMetrics(),
                            new ProcessorMetrics(),
                            new UptimeMetrics(),
                            new FileDescriptorMetrics());
            binders.forEach(binder -> binder.bindTo(registry));
            return new Libraries(registry, pauses);
        }

        void close() {
            pauses.close();
            registry.close();
        }
    }

    /**
     * Creates the page.
     *
     * @param gauges is called once for each request, and may block briefly
     */
    public PrometheusPage(Meters meters, Supplier<NodeGauges> gauges) {
        this.meters = meters;
        this.gauges = gauges;
    }

    /** Renders the page. Blocks briefly, and longer on the first call. */
    public synchronized byte[] text() {
        Libraries ready = libraries;
        if (ready == null) {
            if (closed) {
                return new byte[0];
            }
            ready = Libraries.of(new NacosMetrics(meters, gauges));
            libraries = ready;
        }
        return ready.registry().scrape(TYPE).getBytes(StandardCharsets.UTF_8);
    }

    /** Stops listening to the garbage collector. */
    @Override
    public synchronized void close() {
        closed = true;
        Libraries ready = libraries;
        libraries = null;
        if (ready != null) {
            ready.close();
        }
    }
}
