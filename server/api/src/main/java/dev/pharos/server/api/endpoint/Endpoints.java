package dev.pharos.server.api.endpoint;

import java.util.List;

/** A class that declares a group of endpoints and contains their handlers. */
public interface Endpoints {
    List<Endpoint> endpoints();

    default Endpoint.Start get(Access access, String summary) {
        return new Endpoint.Start("GET", access, summary);
    }

    default Endpoint.Start post(Access access, String summary) {
        return new Endpoint.Start("POST", access, summary);
    }

    default Endpoint.Start put(Access access, String summary) {
        return new Endpoint.Start("PUT", access, summary);
    }

    default Endpoint.Start patch(Access access, String summary) {
        return new Endpoint.Start("PATCH", access, summary);
    }

    default Endpoint.Start delete(Access access, String summary) {
        return new Endpoint.Start("DELETE", access, summary);
    }
}
