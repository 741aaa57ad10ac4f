"""Registers an instance, and prints each change of its service and of a configuration."""

import asyncio
import contextlib
import os

from v2.nacos import (
    ClientConfig,
    ClientConfigBuilder,
    ConfigParam,
    Instance,
    NacosConfigService,
    NacosNamingService,
    RegisterInstanceParam,
    SubscribeServiceParam,
    TLSConfig,
)

SERVICE = "python-example"
DATA_ID = "python-example.properties"
GROUP = "DEFAULT_GROUP"


def settings() -> ClientConfig:
    address = os.getenv("NACOS_ADDRESS", "127.0.0.1:8848")
    builder = (
        ClientConfigBuilder()
        .server_address(address)
        .username(os.getenv("NACOS_USERNAME"))
        .password(os.getenv("NACOS_PASSWORD"))
        .load_cache_at_start(False)  # or the listener hears nothing of instances in the cache
    )
    if address.startswith("https://"):
        # The SDK needs a certificate of its own, also for a server that does not ask for one.
        tls = TLSConfig(
            enabled=True,
            ca_file=os.environ["NACOS_CA_FILE"],
            cert_file=os.environ["NACOS_CERT_FILE"],
            key_file=os.environ["NACOS_KEY_FILE"],
        )
        builder.tls_config(tls)
    return builder.build()


async def print_instances(instances: list[Instance]) -> None:
    print("instances:", *(f"{one.ip}:{one.port}" for one in instances))


async def print_content(_namespace: str, _group: str, _data_id: str, content: str) -> None:
    print("configuration:", content or "(none)")


async def main() -> None:
    config = await NacosConfigService.create_config_service(settings())
    naming = await NacosNamingService.create_naming_service(settings())
    try:
        content = await config.get_config(ConfigParam(data_id=DATA_ID, group=GROUP))
        print("configuration:", content or "(none)")
        await config.add_listener(DATA_ID, GROUP, print_content)
        await naming.subscribe(
            SubscribeServiceParam(service_name=SERVICE, subscribe_callback=print_instances)
        )
        await naming.register_instance(
            RegisterInstanceParam(service_name=SERVICE, ip="127.0.0.1", port=8000)
        )
        await asyncio.Event().wait()  # the instance is listed as long as this process lives
    finally:
        await naming.shutdown()
        await config.shutdown()


if __name__ == "__main__":
    with contextlib.suppress(KeyboardInterrupt):
        asyncio.run(main())
