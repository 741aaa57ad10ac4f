package dev.pharos.core.hold;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.command.Subject;

/** The state machine of the holds. */
public final class HoldState implements Subject.State<HoldCommand, HoldView> {
    public static final Subject<HoldCommand, HoldView> SUBJECT =
            new Subject<>("holds", HoldCommand.class, HoldState::new);

    private HoldView view = HoldView.EMPTY;

    @Override
    public HoldView view() {
        return view;
    }

    @Override
    public void restore(HoldView other) {
        view = other;
    }

    @Override
    public Outcome apply(HoldCommand command) {
        switch (command) {
            case HoldCommand.Add add -> add.holds().forEach(hold -> view = view.with(hold));
            case HoldCommand.AddOwners add ->
                    add.owners().forEach(owners -> view = view.withOwners(owners));
            case HoldCommand.Remove remove ->
                    remove.keys().forEach(key -> view = view.without(key));
            case HoldCommand.Discard release ->
                    release.keys().forEach(key -> view = view.with(Hold.released(key)));
        }
        return Outcome.DONE;
    }
}
