"""Client for the asynchronous API of nacos-sdk-python, since 2.0, which uses gRPC."""

import io
import os
import sys
import zipfile

from v2.nacos import (
    BatchRegisterInstanceParam,
    ClientConfigBuilder,
    ConfigParam,
    DeregisterInstanceParam,
    ListInstanceParam,
    ListServiceParam,
    NacosConfigService,
    NacosNamingService,
    RegisterInstanceParam,
    SubscribeServiceParam,
)

from driver import Line, tell_content, tell_instances


def instance(command, service, group):
    return RegisterInstanceParam(service_name=service, group_name=group, **command.instance())


def batch_of(command):
    service, group = command.need("service"), command.group()
    instances = [instance(Line.parse(one), service, group) for one in command.all("instance")]
    return BatchRegisterInstanceParam(
        service_name=service, group_name=group, instances=instances
    )


def param(command, **more):
    return ConfigParam(data_id=command.need("dataId"), group=command.group(), **more)


class Client:
    def __init__(self, options):
        self.options = options
        self.naming = None
        self.config = None
        self.ai = None
        self.settings = None

    async def open(self, _command, _reply):
        home = os.path.expanduser("~")
        builder = (
            ClientConfigBuilder()
            .server_address(self.options["serverAddr"])
            .namespace_id(self.options.get("namespace", ""))
            .username(self.options.get("username"))
            .password(self.options.get("password"))
            .log_dir(os.path.join(home, "logs"))
            .cache_dir(os.path.join(home, "cache"))
        )
        config = builder.build().set_update_cache_when_empty(True)
        self.settings = config
        self.naming = await NacosNamingService.create_naming_service(config)
        self.config = await NacosConfigService.create_config_service(config)
        for sdk in (self.naming, self.config):
            sdk.logger.propagate = True  # standard error, besides its own files

    async def abandon_connection(self, _command, _reply):
        """Opens a second connection and forgets it, as the SDK does if two reconnects overlap."""
        rpc = self.naming.grpc_client_proxy.rpc_client
        await rpc.connect_to_server(rpc.get_current_server())

    async def ai_get(self, command, reply):
        # Version 2.0 of the SDK does not have these modules.
        from v2.nacos.ai.model import ai_param
        from v2.nacos.ai.nacos_ai_service import NacosAIService

        async def changed(_key, prompt):
            print("the prompt is now", prompt.version, file=sys.stderr, flush=True)

        if self.ai is None:
            self.settings.ai_transport_mode = self.options["nacosAiTransportMode"]
            self.ai = await NacosAIService.create_ai_service(self.settings)
        what, name = command.need("what"), command.need("name")
        if what == "skill":
            request = ai_param.DownloadSkillParam(skill_name=name, label=command.need("label"))
            archive = zipfile.ZipFile(io.BytesIO(await self.ai.download_skill_zip(request)))
            reply.add("files", " ".join(archive.namelist()))
        elif what == "prompt":
            request = ai_param.GetPromptParam(prompt_key=name, version=command.get("version"))
            reply.add("text", (await self.ai.get_prompt(request)).render({}))
        else:
            request = ai_param.SubscribePromptParam(prompt_key=name, subscribe_callback=changed)
            await self.ai.subscribe_prompt(request)

    async def register(self, command, reply):
        request = instance(command, command.need("service"), command.group())
        reply.add("done", await self.naming.register_instance(request))

    async def deregister(self, command, reply):
        request = DeregisterInstanceParam(
            service_name=command.need("service"), group_name=command.group(), **command.instance()
        )
        reply.add("done", await self.naming.deregister_instance(request))

    async def batch(self, command, reply):
        reply.add("done", await self.naming.batch_register_instances(batch_of(command)))

    async def batch_deregister(self, command, reply):
        reply.add("done", await self.naming.batch_deregister_instances(batch_of(command)))

    async def query(self, command, reply):
        healthy = command.get("healthy")
        request = ListInstanceParam(
            service_name=command.need("service"),
            group_name=command.group(),
            subscribe=command.get("subscribe", "false") == "true",
            healthy_only=None if healthy is None else healthy == "true",
        )
        found = await self.naming.list_instances(request)
        reply.add_instances([one.model_dump() for one in found])

    async def services(self, command, reply):
        request = ListServiceParam(
            group_name=command.group(),
            page_no=int(command.get("page", "1")),
            page_size=int(command.get("size", "100")),
        )
        found = await self.naming.list_services(request)
        reply.add("count", found.count)
        for name in found.services:
            reply.add("service", name)

    async def status(self, _command, reply):
        reply.add("naming", "UP" if await self.naming.server_health() else "DOWN")

    async def subscribe(self, command, _reply):
        service, group = command.need("service"), command.group()

        async def changed(instances):
            tell_instances(service, group, [one.model_dump() for one in instances])

        request = SubscribeServiceParam(
            service_name=service, group_name=group, subscribe_callback=changed
        )
        await self.naming.subscribe(request)

    async def publish(self, command, reply):
        request = param(command, content=command.need("content"), type=command.get("type", ""))
        reply.add("done", await self.config.publish_config(request))

    async def publish_cas(self, command, reply):
        request = param(command, content=command.need("content"), cas_md5=command.need("md5"))
        reply.add("done", await self.config.publish_config(request))

    async def get(self, command, reply):
        reply.add("content", await self.config.get_config(param(command)) or None)

    async def remove(self, command, reply):
        reply.add("done", await self.config.remove_config(param(command)))

    async def listen(self, command, _reply):
        async def changed(_namespace, group, data_id, content):
            tell_content(data_id, group, content)

        await self.config.add_listener(command.need("dataId"), command.group(), changed)

    def exit(self, _command, _reply):
        """Does nothing: the connections close when the process ends."""
