"""Prints one message of a durable subscription, using Proton's defaults for reconnection and for the link name."""

import sys

from proton.handlers import MessagingHandler
from proton.reactor import Container, DurableSubscription


class Subscriber(MessagingHandler):
    def on_start(self, event):
        event.container.container_id = "python"
        connection = event.container.connect(sys.argv[1], user="alice", password="secret", allow_insecure_mechs=True)
        event.container.create_receiver(connection, "topic://prices/>", options=DurableSubscription())

    def on_link_opened(self, event):
        print("subscribed", flush=True)

    def on_message(self, event):
        print(event.message.body, flush=True)
        self.accept(event.delivery)
        event.receiver.detach()
        event.connection.close()


Container(Subscriber(auto_accept=False)).run()
