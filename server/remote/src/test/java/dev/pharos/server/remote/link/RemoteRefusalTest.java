package dev.pharos.server.remote.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.link.side.RefusedException;
import dev.pharos.server.spi.link.LinkProblem;
import org.junit.jupiter.api.Test;

final class RemoteRefusalTest {
    @Test
    void explainsARefusalInBothLanguagesAndQuotesTheOtherSide() {
        var response = new RemoteHttp.Response(403, "user not found!");
        Phrase refusal = catchThrowableOfType(RefusedException.class, response::require).phrase();

        assertThat(new LinkProblem(LinkProblem.Kind.REFUSED_THERE, "orders", refusal).reason())
                .isEqualTo(
                        new Phrase(
                                "the other side refuses the copy: status 403, user not found!",
                                "对端拒绝该副本：HTTP 状态码 403，原始错误信息：“user not found!”"));
    }
}
