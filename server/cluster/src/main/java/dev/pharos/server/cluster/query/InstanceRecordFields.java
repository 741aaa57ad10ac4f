package dev.pharos.server.cluster.query;

import dev.pharos.core.naming.UnconfirmedInstance;
import dev.pharos.core.naming.health.HealthCheckState;
import dev.pharos.server.cluster.codec.Fields;
import dev.pharos.server.cluster.codec.Format;
import dev.pharos.server.cluster.codec.Formats;
import dev.pharos.server.cluster.codec.NamingFields;
import dev.pharos.server.cluster.codec.Variants;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.naming.EventReason;
import dev.pharos.server.spi.naming.EventReason.Checked;
import dev.pharos.server.spi.naming.EventReason.ConnectionEnded;
import dev.pharos.server.spi.naming.EventReason.ContactLost;
import dev.pharos.server.spi.naming.EventReason.NoHeartbeat;
import dev.pharos.server.spi.naming.EventReason.NodeOutOfReach;
import dev.pharos.server.spi.naming.EventReason.ProbablyNoHeartbeat;
import dev.pharos.server.spi.naming.EventReason.Replicated;
import dev.pharos.server.spi.naming.EventReason.Requested;
import dev.pharos.server.spi.naming.InstanceEvent;
import dev.pharos.server.spi.naming.InstanceRecords.Contact;
import dev.pharos.server.spi.naming.InstanceRecords.Removal;
import dev.pharos.server.spi.naming.Prober;

/**
 * Binary format in which nodes exchange what they have recorded about instances: the events of each
 * instance, and its last heartbeat or health check. {@code shiftMillis} is added to the times that
 * are read.
 */
final class InstanceRecordFields {
    private static final Format<EventReason> REASON = reasons();

    private InstanceRecordFields() {}

    static InstanceEvent event(Fields<InstanceEvent> io, long shiftMillis) {
        return new InstanceEvent(
                io.int64(InstanceEvent::atMillis) + shiftMillis,
                io.field(InstanceEvent::address, NamingFields.ADDRESS),
                io.constant(InstanceEvent::kind, InstanceEvent.Kind.class),
                io.field(InstanceEvent::reason, REASON));
    }

    static Removal removal(Fields<Removal> io, long shiftMillis) {
        return new Removal(
                io.field(Removal::service, NamingFields.SERVICE),
                io.field(Removal::event, event -> event(event, shiftMillis)));
    }

    static Contact contact(Fields<Contact> io, long shiftMillis) {
        return new Contact(
                io.field(Contact::address, NamingFields.ADDRESS),
                io.optional(Contact::atMillis, Formats.INT64).map(at -> at + shiftMillis),
                io.optional(Contact::check, InstanceRecordFields::outcome));
    }

    private static Format<EventReason> reasons() {
        Variants<EventReason> all = new Variants<>("the unknown reason");
        all.add(1, Requested.class, InstanceRecordFields::requested);
        all.add(2, NoHeartbeat.class, InstanceRecordFields::noHeartbeat);
        all.add(
                3,
                ConnectionEnded.class,
                Formats.TEXT.convert(ConnectionEnded::new, ConnectionEnded::connection));
        all.add(
                4,
                NodeOutOfReach.class,
                Format.list(NamingFields.NODE).convert(NodeOutOfReach::new, NodeOutOfReach::nodes));
        all.add(
                5,
                Checked.class,
                io -> new Checked(io.field(Checked::outcome, InstanceRecordFields::outcome)));
        all.add(6, Replicated.class, InstanceRecordFields::replicated);
        all.add(7, EventReason.Plain.class, Format.constant(EventReason.Plain.class));
        all.add(
                8,
                ProbablyNoHeartbeat.class,
                NamingFields.NODE.convert(ProbablyNoHeartbeat::new, ProbablyNoHeartbeat::from));
        all.add(
                9,
                ContactLost.class,
                Format.constant(UnconfirmedInstance.Reason.class)
                        .convert(ContactLost::new, ContactLost::cause));
        return all.format();
    }

    private static Requested requested(Fields<Requested> io) {
        return new Requested(
                io.field(Requested::caller, InstanceRecordFields::caller),
                io.text(Requested::connection));
    }

    private static Caller caller(Fields<Caller> io) {
        return new Caller(
                io.text(Caller::ip),
                io.text(Caller::agent),
                io.text(Caller::app),
                io.text(Caller::user));
    }

    private static NoHeartbeat noHeartbeat(Fields<NoHeartbeat> io) {
        return new NoHeartbeat(io.int64(NoHeartbeat::silentMillis), io.flag(NoHeartbeat::isExact));
    }

    private static Replicated replicated(Fields<Replicated> io) {
        return new Replicated(
                io.field(Replicated::from, NamingFields.NODE), io.flag(Replicated::isLate));
    }

    private static Prober.Outcome outcome(Fields<Prober.Outcome> io) {
        return new Prober.Outcome(
                io.constant(Prober.Outcome::result, HealthCheckState.Result.class),
                io.int32(Prober.Outcome::httpStatus));
    }
}
