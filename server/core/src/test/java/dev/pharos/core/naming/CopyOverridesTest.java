package dev.pharos.core.naming;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.PersistentCommand.AdjustOverride;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class CopyOverridesTest {
    private static final ServiceName SERVICE = new ServiceName(Namespace.PUBLIC, "G", "orders");
    private static final Instance ORIGINAL = Instance.at(SERVICE, "127.0.0.1", 81);
    private static final Instance COPY = new CopyMark("id", "old").addTo(ORIGINAL);

    private static InstanceOverride edit(
            Instance registered, InstanceOverride before, double weight) {
        var command =
                new AdjustOverride(
                        SERVICE,
                        registered.address(),
                        Optional.empty(),
                        Optional.of(weight),
                        Optional.empty());
        return CopyOverrides.noted(command, before.applyTo(registered), before).applyTo(before);
    }

    @Test
    void keepsTheValuesBeforeTheFirstEditAndDoesNotListThem() {
        InstanceOverride twice = edit(COPY, edit(COPY, InstanceOverride.NONE, 2), 3);
        assertThat(CopyOverrides.unedited(COPY.withWeight(9), twice)).contains(COPY);
        assertThat(twice.applyTo(COPY)).isEqualTo(COPY.withWeight(3));
    }

    @Test
    void anEditOfALaterApplicationRemovesTheNote() {
        assertThat(edit(ORIGINAL, edit(COPY, InstanceOverride.NONE, 2), 3).metadata()).isEmpty();
    }
}
