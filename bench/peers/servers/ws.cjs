// The peer `ws`: the first screen's text goes to all the others.
const { WebSocketServer } = require("ws");
const { listen } = require("./listen.cjs");

const RECORDED = '{"say":"recorded"}';
const server = new WebSocketServer({ server: listen() });

server.on("connection", (screen) => {
  screen.on("message", (data) => {
    const text = data.toString();
    screen.send(RECORDED);
    for (const one of server.clients) {
      if (one !== screen) one.send(text);
    }
  });
});
