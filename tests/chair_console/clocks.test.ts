// The desk says when the server's clock is wrong: by how much, and what to do.
import assert from "node:assert/strict";
import { test } from "node:test";
import { clockTrouble, confirmHour } from "../../chair_console/src/clocks.ts";
import { told as worded } from "../../chair_console/src/words.ts";
import { hours } from "../../hub/client/format.ts";
import type { HourShape } from "../../hub/client/protocol.ts";
import { DESK, MINUTE, NINE, moment } from "./moments.ts";

const HERE = NINE / 1000;

test("nothing is said while the server and this device agree", () => {
  assert.equal(clockTrouble(moment(), HERE + 60_000), undefined);
  assert.equal(clockTrouble(moment({ fresh: false }), HERE + 3_600_000), undefined);
});

test("what the record knows of the server's clock is told, and somebody may say that it is right", () => {
  const desk = { ...DESK, clock: { amiss: "behind", count: 60, unit: "minutes" } } as const;
  const told = clockTrouble(moment({ desk }), HERE);
  assert.match(told?.why ?? "", /09:00 ngày 08\/12\/2026, chậm 60 phút/u);
  assert.equal(told?.asks, true);
  assert.equal(clockTrouble(moment({ desk }, ["presidium"]), HERE)?.asks, false);
  const slow = { ...DESK, clock: { amiss: "slow", count: 26, unit: "years" } } as const;
  assert.match(clockTrouble(moment({ desk: slow }), HERE)?.why ?? "", /chậm 26 năm so với giờ trên các màn hình/u);
});

test("a server that nobody else contradicts is compared with this device", () => {
  assert.match(clockTrouble(moment(), HERE + 50 * MINUTE / 1000)?.why ?? "", /chỉ 09:50, máy chủ chỉ 09:00:/u);
  const yesterday = clockTrouble(moment(), HERE - 10 * 60 * MINUTE / 1000);
  assert.match(yesterday?.why ?? "", /23:00 ngày 07\/12\/2026, máy chủ chỉ 09:00 ngày 08\/12\/2026/u);
  assert.equal(yesterday?.asks, false);
});

function asked(spell: HourShape): string {
  hours.value = [spell];
  const doing = confirmHour(HERE, HERE);
  hours.value = [];
  assert.ok("open" in doing && doing.open.is === "ask");
  return `${worded(doing.open.asking.title)} ${worded(doing.open.asking.consequence)}`;
}

test("whoever says that the server is right reads both clocks, and what will change", () => {
  const [since, machine] = [NINE - 30 * MINUTE, (5 * 24 + 2) * 60 * MINUTE];
  const seen = asked({ since, ahead: 0, machine, witnessed: true });
  assert.match(seen, /là 07:00 ngày 03\/12\/2026\?.*màn hình đang chỉ 09:00 ngày 08\/12\/2026.*giữ nguyên/u);
  assert.match(asked({ since, ahead: 0, machine }), /đã ghi từ 08:30 ngày 08\/12\/2026/u);
  assert.match(asked({ since, ahead: machine }), /chủ chỉ 07:00 ngày 03\/12\/2026; máy này chỉ 09:00 ngày 08.*cảnh báo sẽ tắt/u);
});

test("this device's hour is told as it is, though it lies before a correction", () => {
  hours.value = [{ since: NINE, ahead: -60 * MINUTE }];
  const why = clockTrouble(moment(), HERE)?.why;
  hours.value = [];
  assert.match(why ?? "", /chỉ 09:00, máy chủ chỉ 10:00:/u);
});
