"""Client for the synchronous API of nacos-sdk-python 2.0: HTTP, a thread for each request, polling."""

from nacos import NacosClient
from nacos.listener import SubscribeListener

from driver import tell_content, tell_instances

POLL_SECONDS = 1
HEARTBEAT_SECONDS = 5


class Client:
    def __init__(self, options):
        self.options = options
        self.sdk = None

    def open(self, _command, _reply):
        self.sdk = NacosClient(
            self.options["serverAddr"],
            namespace=self.options.get("namespace"),
            username=self.options.get("username"),
            password=self.options.get("password"),
        )

    def register(self, command, reply):
        fields = command.instance()
        fields["enable"] = fields.pop("enabled")
        done = self.sdk.add_naming_instance(
            command.need("service"),
            group_name=command.group(),
            heartbeat_interval=HEARTBEAT_SECONDS if fields["ephemeral"] else None,
            **fields,
        )
        reply.add("done", done)

    def deregister(self, command, reply):
        fields = command.instance()
        done = self.sdk.remove_naming_instance(
            command.need("service"),
            fields["ip"],
            fields["port"],
            cluster_name=fields["cluster_name"],
            ephemeral=fields["ephemeral"],
            group_name=command.group(),
        )
        reply.add("done", done)

    def query(self, command, reply):
        found = self.sdk.list_naming_instance(
            command.need("service"),
            group_name=command.group(),
            healthy_only=command.get("healthy", "false") == "true",
        )
        reply.add_instances(found["hosts"])

    def subscribe(self, command, _reply):
        """Subscribes. The SDK reports single changed instances, and none that existed before."""
        service, group = command.need("service"), command.group()

        def tell(*_event):
            known = self.sdk.subscribed_local_manager.get_local_instances(service) or {}
            tell_instances(service, group, [one.instance for one in known.values()])

        listener = SubscribeListener(tell, "test")
        self.sdk.subscribe(listener, POLL_SECONDS, service_name=service, group_name=group)
        for timer in self.sdk.subscribe_timer_manager.all_timers().values():
            timer.set_ignore_ex(True)  # otherwise a failed request ends the subscription
        tell()

    def publish(self, command, reply):
        done = self.sdk.publish_config(
            command.need("dataId"),
            command.group(),
            command.need("content"),
            config_type=command.get("type"),
        )
        reply.add("done", done)

    def get(self, command, reply):
        reply.add("content", self.sdk.get_config(command.need("dataId"), command.group()))

    def remove(self, command, reply):
        reply.add("done", self.sdk.remove_config(command.need("dataId"), command.group()))

    def listen(self, command, _reply):
        """Reads the content, then listens, as applications do: the SDK reports only changes."""
        data_id, group = command.need("dataId"), command.group()

        def changed(event):
            tell_content(data_id, group, event["content"])

        content = self.sdk.get_config(data_id, group)
        self.sdk.add_config_watcher(data_id, group, changed, content)
        tell_content(data_id, group, content)

    def exit(self, _command, _reply):
        if self.sdk is not None and self.sdk.process_mgr is not None:
            self.sdk.process_mgr.shutdown()  # a separate process
