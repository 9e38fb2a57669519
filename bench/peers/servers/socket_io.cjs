// The peer Socket.IO: the first screen's event is acknowledged, then goes to all the others.
const { Server } = require("socket.io");
const { listen } = require("./listen.cjs");

const io = new Server(listen(), { transports: ["websocket"], serveClient: false });

io.on("connection", (screen) => {
  screen.on("show", (event, recorded) => {
    recorded({ say: "recorded" });
    screen.broadcast.emit("shown", event);
  });
});
