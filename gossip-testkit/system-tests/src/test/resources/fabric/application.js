// SPDX-License-Identifier: Apache-2.0
// An application that uses Fabric's Node SDK with service discovery. For each line of standard input, it exercises one connection that
// stays open and one new connection, and then prints "ok" or the reason for the failure.
"use strict";

const assert = require("assert");
const fs = require("fs");
const http2 = require("http2");
const net = require("net");
const path = require("path");
const readline = require("readline");
const { DefaultEventHandlerStrategies, Gateway } = require("fabric-network");

const [mspId, mspDirectory, peerPort, tlsRoot, channel, chaincode] = process.argv.slice(2);
const BLOCK_TYPES = ["filtered", "full", "private"];

// The test network's endpoints are IP addresses. The SDK passes them as TLS server names, which Node.js 26 rejects.
const connectHttp2 = http2.connect;
http2.connect = (url, options) => connectHttp2(url, net.isIP(options.servername) ? { ...options, servername: undefined } : options);

function onlyFile(name) {
  const directory = path.join(mspDirectory, name);
  return fs.readFileSync(path.join(directory, fs.readdirSync(directory)[0]), "utf8");
}

async function connect() {
  const gateway = new Gateway();
  const profile = {
    name: "test",
    organizations: { own: { mspid: mspId, peers: ["first"] } },
    peers: { first: { url: `grpcs://localhost:${peerPort}`, tlsCACerts: { path: tlsRoot } } },
  };
  await gateway.connect(profile, {
    identity: { type: "X.509", mspId, credentials: { certificate: onlyFile("signcerts"), privateKey: onlyFile("keystore") } },
    discovery: { enabled: true, asLocalhost: true },
    eventHandlerOptions: { commitTimeout: 60 },
    queryHandlerOptions: { timeout: 60 },
  });
  return gateway.getNetwork(channel);
}

/** Runs an action that submits a transaction, and waits until every kind of listener has seen that transaction. */
async function withListeners(network, contract, transaction, action) {
  const id = transaction.getTransactionId();
  const seen = [];
  const removals = [];
  for (const type of BLOCK_TYPES) {
    let resolve;
    seen.push(new Promise((done) => (resolve = done)));
    const listener = async (block) => block.getTransactionEvents().some((event) => event.transactionId === id) && resolve();
    await network.addBlockListener(listener, { type });
    removals.push(() => network.removeBlockListener(listener));
  }
  let resolve;
  seen.push(new Promise((done) => (resolve = done)));
  const listener = async (event) => event.getTransactionEvent().transactionId === id && resolve();
  await contract.addContractListener(listener);
  removals.push(() => contract.removeContractListener(listener));

  await action();
  await Promise.all(seen);
  removals.forEach((remove) => remove());
}

async function exercise(network) {
  const contract = network.getContract(chaincode);
  await network.discoveryService.send({ asLocalhost: true });
  for (const strategy of Object.values(DefaultEventHandlerStrategies)) {
    const submit = () => contract.createTransaction("put").setEventHandler(strategy).submit();
    await submit();
    await Promise.all([submit(), submit()]);
  }

  const transaction = contract.createTransaction("put");
  await withListeners(network, contract, transaction, () => transaction.submit());

  await contract.evaluateTransaction("get");
  const identity = network.getGateway().identityContext;
  const query = network.getChannel().newQuery("qscc");
  query.build(identity, { fcn: "GetChainInfo", args: [channel] });
  query.sign(identity);
  const { errors } = await query.send({ targets: network.getChannel().getEndorsers(mspId) });
  assert.deepStrictEqual(errors.map(String), [], "every discovered peer of the organization answers queries");
}

async function main() {
  let lasting;
  for await (const _ of readline.createInterface({ input: process.stdin })) {
    try {
      lasting = lasting || (await connect());
      const fresh = await connect();
      await Promise.all([exercise(lasting), exercise(fresh)]);
      fresh.getGateway().disconnect();
      console.log("result: ok");
    } catch (error) {
      console.log(`result: ${error.message.replace(/\s+/g, " ")}`);
    }
  }
  process.exit();
}

main();
