/** Days as they are typed in Viet Nam, and as the hub keeps them. */

/** The ISO day of `26/12/2026`, `26.12.2026`, `26122026` or an ISO day; nothing if there is no such day. */
export function isoDay(typed: string): string | undefined {
  const bare = typed.trim().replace(/^(\d{4})-(\d\d)-(\d\d)$/, "$3/$2/$1").replace(/^(\d\d)(\d\d)(\d{4})$/, "$1/$2/$3");
  const [, day = "", month = "", year] = /^(\d\d?)[ ./-]+(\d\d?)[ ./-]+((?:19|20)\d\d)$/.exec(bare) ?? [];
  const iso = `${year}-${month.padStart(2, "0")}-${day.padStart(2, "0")}`;
  return new Date(iso).toJSON()?.startsWith(iso) ? iso : undefined;
}
