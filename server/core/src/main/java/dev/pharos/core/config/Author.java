package dev.pharos.core.config;

import dev.pharos.core.memory.MemorySize;

/**
 * The user and the IP address that made a change. The user name is empty when access control is
 * off.
 */
public record Author(String user, String ip) {
    long bytes() {
        return MemorySize.of(user) + MemorySize.of(ip);
    }
}
