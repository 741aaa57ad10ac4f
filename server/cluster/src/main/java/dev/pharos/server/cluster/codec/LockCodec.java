package dev.pharos.server.cluster.codec;

import dev.pharos.core.lock.Claimant;
import dev.pharos.core.lock.Claimant.Session;
import dev.pharos.core.lock.Lease;
import dev.pharos.core.lock.Lock;
import dev.pharos.core.lock.LockCommand;
import dev.pharos.core.lock.LockCommand.Acquire;
import dev.pharos.core.lock.LockCommand.CancelWait;
import dev.pharos.core.lock.LockCommand.Disconnect;
import dev.pharos.core.lock.LockCommand.Expire;
import dev.pharos.core.lock.LockCommand.Renew;
import dev.pharos.core.lock.LockCommand.Unlock;
import dev.pharos.core.lock.LockName;
import dev.pharos.core.lock.LockState;
import dev.pharos.core.lock.LockView;

/** Binary format of locks. */
final class LockCodec {
    private LockCodec() {}

    static SubjectCodec<LockCommand, LockView> create() {
        SubjectCodec<LockCommand, LockView> codec = new SubjectCodec<>(LockState.SUBJECT);
        codec.head(
                22,
                (view, io) ->
                        new LockView(view.locks(), io.int64(LockView::lastNumber), view.waiters()));
        codec.parts(23, view -> view.locks().values(), LockCodec::lock, LockView::with);

        Variants<LockCommand> all = codec.commands();
        all.add(92, Acquire.class, LockCodec::acquire);
        all.add(93, Renew.class, LockCodec::renew);
        all.add(94, Unlock.class, LockCodec::release);
        all.add(95, CancelWait.class, LockCodec::cancelWait);
        all.add(96, Disconnect.class, io -> new Disconnect(io.int64(Disconnect::connection)));
        all.add(97, Expire.class, LockCodec::expire);
        return codec;
    }

    private static Acquire acquire(Fields<Acquire> io) {
        return new Acquire(
                io.field(Acquire::name, LockCodec::name),
                io.field(Acquire::claimant, LockCodec::claimant),
                io.int64(Acquire::millis),
                io.flag(Acquire::waits));
    }

    private static Renew renew(Fields<Renew> io) {
        return new Renew(
                io.field(Renew::name, LockCodec::name),
                io.field(Renew::claimant, LockCodec::claimant),
                io.int64(Renew::millis),
                io.flag(Renew::isSettled));
    }

    private static Unlock release(Fields<Unlock> io) {
        return new Unlock(
                io.field(Unlock::name, LockCodec::name),
                io.field(Unlock::claimant, LockCodec::claimant));
    }

    private static CancelWait cancelWait(Fields<CancelWait> io) {
        return new CancelWait(
                io.field(CancelWait::name, LockCodec::name),
                io.field(CancelWait::claimant, LockCodec::claimant));
    }

    private static Expire expire(Fields<Expire> io) {
        return new Expire(io.field(Expire::name, LockCodec::name), io.int64(Expire::number));
    }

    private static Lock lock(Fields<Lock> io) {
        return new Lock(
                io.field(Lock::name, LockCodec::name),
                io.int64(Lock::number),
                io.optional(Lock::lease, LockCodec::lease),
                io.list(Lock::waiters, LockCodec::claimant));
    }

    private static Lease lease(Fields<Lease> io) {
        return new Lease(
                io.field(Lease::holder, LockCodec::claimant),
                io.int64(Lease::millis),
                io.int64(Lease::acquired),
                io.int32(Lease::count),
                io.constant(Lease::certainty, Lease.Certainty.class));
    }

    private static LockName name(Fields<LockName> io) {
        return new LockName(
                io.constant(LockName::type, LockName.Type.class), io.text(LockName::key));
    }

    private static Claimant claimant(Fields<Claimant> io) {
        return new Claimant(
                io.text(Claimant::owner), io.field(Claimant::session, LockCodec::session));
    }

    private static Session session(Fields<Session> io) {
        return new Session(
                io.int64(Session::connection), io.int64(Session::epoch), io.int64(Session::since));
    }
}
