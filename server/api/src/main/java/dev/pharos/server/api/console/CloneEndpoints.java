package dev.pharos.server.api.console;

import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.VersionDigests.EXPECTED;
import static dev.pharos.server.api.transfer.TransferEndpoints.TARGET;

import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoint.Form;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.transfer.ConfigTransfers;
import dev.pharos.server.api.transfer.ConfigTransfers.Selected;
import dev.pharos.server.api.transfer.ImportPreview;
import dev.pharos.server.api.transfer.TransferOutcome.ImportResult;
import java.util.List;
import java.util.Optional;

/** Previews a clone of configurations, and makes the clone that the preview has shown. */
public record CloneEndpoints(ConfigTransfers transfers) implements Endpoints {
    private static final Param<List<Selected>> SELECTED =
            Param.of(
                    Field.list("ids").longIntegers().required(),
                    Field.text("groupName").about("the new group of all clones").optional(),
                    Field.text("dataId").about("the new data id of a single clone").optional(),
                    (ids, group, dataId) ->
                            ids.stream().map(id -> new Selected(id, group, dataId)).toList());

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                post(USER, "Previews a clone of configurations into a namespace")
                        .at("/v3/console/ops/config/clone/preview")
                        .takes(TARGET, SELECTED)
                        .returns(Form.ONE, ImportPreview.class)
                        .blocking(this::preview),
                post(USER, "Clones configurations into a namespace")
                        .at("/v3/console/ops/config/clone")
                        .takes(TARGET, SELECTED, EXPECTED)
                        .returns(Form.ONE, ImportResult.class)
                        .blocking(this::write));
    }

    private HttpResponse preview(Request r) {
        return transfers.previewClone(r.get(SELECTED), r.caller(), r.get(TARGET)).response();
    }

    private HttpResponse write(Request r) {
        return transfers
                .clone(r.get(SELECTED), Optional.empty(), r.caller(), r.get(TARGET))
                .response(true);
    }
}
