package dev.pharos.core.naming;

import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ServiceName;
import java.util.List;

/** Estimates memory in bytes. A command and the state that it creates use the same estimate. */
public final class NamingSizes {
    private NamingSizes() {}

    /** Returns the memory of a service without any data. */
    public static long ofService(ServiceName name) {
        return 6 * MemorySize.NODE + MemorySize.of(name.toString());
    }

    /** Returns the memory of one client's registration in a service. */
    public static long ofRegistration(ClientId client, List<Instance> instances) {
        long sum = 3 * MemorySize.NODE + MemorySize.of(client.value());
        for (Instance instance : instances) {
            sum += instance.bytes();
        }
        return sum;
    }
}
