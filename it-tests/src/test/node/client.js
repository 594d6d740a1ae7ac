// Scenarios for the stock rhea client. Usage: node client.js <scenario> <port> <user> <password> <queue>
'use strict';
const assert = require('node:assert/strict');
const { on, once } = require('node:events');
const rhea = require('rhea');

const [scenario, port, username, password, queue] = process.argv.slice(2);
const connection = rhea.connect({ host: '127.0.0.1', port: Number(port), username, password, reconnect: false });

async function send(address, ...messages) {
  const sender = connection.open_sender(address);
  await once(sender, 'sendable');
  for (const message of messages) {
    sender.send(message);
    await once(sender, 'accepted');
  }
}

async function receiver(source) {
  const link = connection.open_receiver({ source, autoaccept: false });
  const events = on(link, 'message');
  await once(link, 'receiver_open');
  return { link, next: async () => (await events.next()).value[0] };
}

async function close(link) {
  link.close();
  await once(link, 'receiver_close');
}

async function deliveryAndReplay() {
  const sent = {
    durable: true,
    message_id: 7,
    application_properties: { amount: 300, at: new Date(1e12) },
    body: { lines: [{ sku: 'é', count: 2 }], scan: Buffer.alloc(200000, 1) },
  };
  await send(queue, sent);
  for (const address of [queue, `${queue}?replayFrom=beginning&replayId=audit`]) {
    const { link, next } = await receiver(address);
    (await next()).delivery.modified({ delivery_failed: true });
    const { message, delivery } = await next();
    assert.equal(message.delivery_count, 1);
    Object.keys(sent).forEach((field) => assert.deepEqual(message[field], sent[field]));
    delivery.accept();
    await close(link);
  }
}

async function selectorOnWildcardTopic() {
  const { next } = await receiver({ address: 'topic://rhea/>', filter: rhea.filter.selector('amount > 100') });
  await send('topic://rhea/eu', ...[5, 500].map((amount) => ({ application_properties: { amount }, body: amount })));
  const { message } = await next();
  assert.equal(message.body, 500);
  assert.equal(message.message_annotations['x-opt-reprise-topic'], 'rhea/eu');
}

async function replyThroughAnonymousRelay() {
  const { link, next } = await receiver({ dynamic: true });
  await send({ target: {} }, { to: link.source.address, body: 'reply' });
  assert.equal((await next()).message.body, 'reply');
}

async function missingQueue() {
  const sender = connection.open_sender('missing');
  await once(sender, 'sender_error');
  assert.equal(sender.error.condition, 'amqp:not-found');
}

const scenarios = {
  async features() {
    await deliveryAndReplay();
    await selectorOnWildcardTopic();
    await replyThroughAnonymousRelay();
    await missingQueue();
    console.log('passed');
    connection.close();
  },

  // Prints the first message and holds everything prefetched until the process is killed.
  async hold() {
    const { next } = await receiver(queue);
    console.log((await next()).message.body);
    process.stdin.on('end', () => process.exit()).resume();
  },
};

scenarios[scenario]();
