package dev.pharos.server.cluster.codec;

import dev.pharos.core.hold.Hold;
import dev.pharos.core.hold.HoldCommand;
import dev.pharos.core.hold.HoldCommand.Add;
import dev.pharos.core.hold.HoldCommand.AddOwners;
import dev.pharos.core.hold.HoldCommand.Discard;
import dev.pharos.core.hold.HoldCommand.Remove;
import dev.pharos.core.hold.HoldOwners;
import dev.pharos.core.hold.HoldState;
import dev.pharos.core.hold.HoldView;
import java.util.List;
import java.util.Set;

/** Binary format of holds. */
final class HoldCodec {
    static final int HOLD = 32;
    private static final int OWNERS = 34;

    private HoldCodec() {}

    static SubjectCodec<HoldCommand, HoldView> create() {
        SubjectCodec<HoldCommand, HoldView> codec = new SubjectCodec<>(HoldState.SUBJECT);
        codec.parts(HOLD, view -> view.holds().values(), HoldCodec::hold, HoldView::with);
        codec.parts(
                OWNERS, view -> view.owners().values(), HoldCodec::owners, HoldView::withOwners);

        Variants<HoldCommand> all = codec.commands();
        all.add(121, Add.class, io -> new Add(io.list(Add::holds, HoldCodec::hold)));
        all.add(122, Remove.class, io -> new Remove(io.list(Remove::keys, ConfigFields.KEY)));
        all.add(123, Discard.class, io -> new Discard(io.list(Discard::keys, ConfigFields.KEY)));
        all.add(
                125,
                AddOwners.class,
                io -> new AddOwners(io.list(AddOwners::owners, HoldCodec::owners)));
        return codec;
    }

    private static HoldOwners owners(Fields<HoldOwners> io) {
        return new HoldOwners(
                io.field(HoldOwners::key, ConfigFields.KEY),
                Set.copyOf(io.list(one -> List.copyOf(one.applications()), Formats.INT64)));
    }

    private static Hold hold(Fields<Hold> io) {
        return new Hold(
                io.field(Hold::key, ConfigFields.KEY),
                Set.copyOf(io.list(hold -> List.copyOf(hold.md5s()), Formats.TEXT)),
                io.flag(Hold::isReleased));
    }
}
