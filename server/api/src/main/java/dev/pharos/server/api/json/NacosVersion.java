package dev.pharos.server.api.json;

/**
 * The Nacos release that an API reports as its version. Clients use the version to choose their
 * requests.
 */
public enum NacosVersion {
    V2("2.5.1"),
    V3("3.0.3");

    private final String number;

    NacosVersion(String number) {
        this.number = number;
    }

    public String number() {
        return number;
    }
}
