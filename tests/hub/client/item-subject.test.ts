// Lists drop the opening formula of a resolution's title, and of no other.
import assert from "node:assert/strict";
import { test } from "node:test";
import { itemSubject } from "../../../hub/client/item-subject.ts";
import type { ItemShape } from "../../../hub/client/protocol.ts";

const SHORTENED = {
  "Thông qua dự thảo Nghị quyết quy định bảng giá đất": "Bảng giá đất",
  "Thông qua dự thảo Nghị quyết về việc thông qua danh mục dự án": "Danh mục dự án",
  "Thông qua dự thảo nghị quyết về  chủ trương đầu tư": "Chủ trương đầu tư",
  "Biểu quyết thông qua Nghị quyết bãi bỏ Nghị quyết số 12": "Bãi bỏ Nghị quyết số 12",
  "Xem xét, thông qua dự thảo Nghị quyết của HĐND tỉnh về đặt tên đường": "Đặt tên đường",
  "Dự thảo Nghị quyết quy định chi tiết mức thu": "Quy định chi tiết mức thu",
  "THÔNG QUA NGHỊ QUYẾT VỀ HỌC PHÍ": "HỌC PHÍ",
  ["Nghị quyết quy định về học phí".normalize("NFD")]: "Học phí",
};

const WHOLE = [
  "Biểu quyết thông qua nghị quyết và bế mạc",
  "Thông qua Nghị quyết kỳ họp thứ 3",
  "Thông qua dự thảo Nghị quyết số 12/2027",
  "Thông qua dự thảo Nghị quyết",
  "Thông qua Nghị quyết của HĐND tỉnh Hương Giang về học phí",
  "Tờ trình dự thảo Nghị quyết về học phí",
  "Báo cáo thẩm tra dự thảo Nghị quyết về học phí",
  "Thông qua chương trình kỳ họp",
  "",
];

test("a resolution's title is shortened to its subject", () => {
  for (const [title, subject] of Object.entries(SHORTENED)) assert.equal(itemSubject(title, undefined), subject);
});

test("a title that would say something else without its opening stays whole", () => {
  for (const title of WHOLE) assert.equal(itemSubject(title, undefined), title);
});

function linesOf(...titles: string[]): string[] {
  const items = Object.fromEntries(titles.map((title, id) => [id, { title } as ItemShape]));
  return titles.map((title) => itemSubject(title, { items }));
}

test("two items never get the same line", () => {
  const [discuss, adopt] = [
    "Thảo luận dự thảo Nghị quyết về đặt tên đường",
    "Thông qua dự thảo Nghị quyết về đặt tên đường",
  ];
  assert.deepEqual(linesOf(discuss, adopt, "Thông qua Nghị quyết về học phí"), [
    "Thảo luận: Đặt tên đường",
    "Thông qua: Đặt tên đường",
    "Học phí",
  ]);
  assert.deepEqual(linesOf("Đặt tên đường", adopt), ["Đặt tên đường", "Thông qua: Đặt tên đường"]);
  const alike = [adopt, "Thông qua Nghị quyết quy định đặt tên đường"];
  assert.deepEqual(linesOf(...alike), alike);
});
