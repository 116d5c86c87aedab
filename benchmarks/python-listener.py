"""Shows the finding python-listener of docs/findings.md. Needs: pip install rocketmq==0.4.4

  python-listener.py status   prints what the C++ client gets from the listener; needs no cluster
  python-listener.py shop     sends and consumes orders at NAMESRV_ADDR, for 'ordeal test'

The topic 'raising' has the package's consumer. The topic 'returning' has the remedy.
"""

import itertools
import os
import sys
import time
import traceback

from rocketmq.client import Message, Producer, PushConsumer
from rocketmq.exceptions import RocketMQException

CONSUME_SUCCESS, RECONSUME_LATER = 0, 1


class ReturningConsumer(PushConsumer):
    """Asks for a retry if the listener raises an exception."""

    def _register_callback(self, callback):
        def guarded(consumer, message):
            try:
                return callback(consumer, message)
            except BaseException:
                traceback.print_exc()
                return RECONSUME_LATER

        super()._register_callback(guarded)


def create_consumers():
    return {"raising": PushConsumer("raising"), "returning": ReturningConsumer("returning")}


def say(line):
    os.write(1, f"{line}\n".encode())  # one write, so that threads do not mix their lines


def status():
    failures = itertools.cycle([False, True])

    def listen(_):
        if next(failures):
            raise RuntimeError("the database is down")

    consumers = create_consumers()
    say(f"expected: {[CONSUME_SUCCESS, RECONSUME_LATER] * 3}")
    for topic, consumer in consumers.items():
        consumer.subscribe(topic, listen)
        c_function = consumer._callback_refs[0]
        say(f"{topic}: {[c_function(None, None) for _ in range(6)]}")
    os._exit(0)  # a normal exit hangs with consumers that were never started


def shop():
    def listen(message):
        key = message.body.decode()
        if key.endswith("7") and message.reconsume_times == 0:
            say(f"raised {key}")
            raise RuntimeError("the database is down")
        say(f"done {key}")

    consumers = create_consumers()
    producer = Producer("shop")
    for topic, consumer in consumers.items():
        consumer.subscribe(topic, listen)
    for client in [*consumers.values(), producer]:
        client.set_namesrv_addr(os.environ["NAMESRV_ADDR"])
        client.start()
    for number in itertools.count():
        for topic in consumers:
            key = f"{topic}-{os.getpid()}-{number}"
            message = Message(topic)
            message.set_keys(key)
            message.set_body(key)
            try:
                say(f"{producer.send_sync(message).status.name} {key}")
            except RocketMQException:
                say(f"failed {key}")
        time.sleep(0.1)


if sys.argv[1:] == ["status"]:
    status()
elif sys.argv[1:] == ["shop"]:
    shop()
else:
    sys.exit(__doc__)
