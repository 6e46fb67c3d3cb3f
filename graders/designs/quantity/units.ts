/** Seconds per unit of time, for each spelling. A month is 30 days and a year 365. */
export const TIME_UNITS: ReadonlyMap<string, number> = bySpelling([
  [1e-6, "us µs μs microsecond microseconds"],
  [1e-3, "ms msec millis millisecond milliseconds мс 毫秒"],
  [1, "s sec secs second seconds sek sekunde sekunden seconde secondes seg segundos с сек 秒"],
  [60, "min mins minute minutes minuten minutos мин 分 分钟"],
  [3600, "h hr hrs hour hours std stunde stunden heure heures hora horas ч 小时"],
  [86_400, "d day days tag tage tagen jour jours día días день дней сутки 天 日"],
  [604_800, "w wk wks week weeks"],
  [2_592_000, "mo mos mth month months monat monate mois mes meses мес 月"],
  [31_536_000, "y yr yrs year years annum jahr jahre ans años год года лет 年"],
  [315_360_000, "decade decades"],
  [3_153_600_000, "century centuries"],
  [31_536_000_000, "millennium millennia"],
]);

/** Words that mean "per" a unit of time, with its seconds. */
export const PERIODS: ReadonlyMap<string, number> = bySpelling([
  [1, "rps qps tps wps eps iops hz"],
  [60, "rpm qpm tpm"],
  [3600, "hourly"],
  [86_400, "daily"],
  [604_800, "weekly"],
  [2_592_000, "monthly"],
  [31_536_000, "yearly annually"],
]);

/** Multipliers for counts, in lowercase. `B` and `m` depend on context, so they are not listed. */
export const MAGNITUDES: ReadonlyMap<string, number> = bySpelling([
  [1e-2, "% percent pct"],
  [1e2, "hundred"],
  [1e3, "k thousand thousands tsd тыс к 千"],
  [1e4, "万 萬"],
  [1e5, "lakh lakhs lac"],
  [1e6, "mm mn mil mill million millions mio mln millionen millones млн 百万"],
  [1e7, "cr crore crores 千万"],
  [1e8, "亿 億"],
  [1e9, "g bn bil bln billion billions mrd mld milliard milliards milliarde milliarden млрд"],
  [1e12, "t tn trn trillion trillions трлн 万亿"],
  [1e15, "p quadrillion"],
]);

const PREFIXES = [
  ["k", "kilo", "kibi", "к"],
  ["m", "mega", "mebi", "м"],
  ["g", "giga", "gibi", "г"],
  ["t", "tera", "tebi", "т"],
  ["p", "peta", "pebi", "п"],
  ["e", "exa", "exbi", "э"],
] as const;

/**
 * Bytes per data unit, for case-insensitive spellings, in lowercase. `Mb` and `MB` are not listed.
 */
export const DATA_UNITS: ReadonlyMap<string, number> = bySpelling([
  [1, "byte bytes octet octets байт 字节"],
  [1 / 8, "bit bits"],
  [1e6, "meg megs"],
  [1e9, "gig gigs giga gigas"],
  [1e12, "tera teras"],
  [1e15, "peta petas"],
  ...PREFIXES.flatMap(([letter, decimal, binary, cyrillic], index): [number, string][] => {
    const size = 1000 ** (index + 1);
    const spelled = (unit: string): string =>
      [letter, decimal].map((prefix) => `${prefix}${unit} ${prefix}${unit}s`).join(" ");
    return [
      [size, `${spelled("byte")} ${cyrillic}б`],
      [size / 8, `${spelled("bit")} ${cyrillic}бит`],
      [1024 ** (index + 1), `${binary}byte ${binary}bytes`],
      [1024 ** (index + 1) / 8, `${letter}ibit`],
    ];
  }),
]);

/** The multiplier for the letter before `B`, `b` or the French `o`. */
export function prefixFactor(letter: string, isBinary: boolean): number {
  const steps = PREFIXES.findIndex(([prefix]) => prefix === letter.toLowerCase()) + 1;
  return (isBinary ? 1024 : 1000) ** steps;
}

/** Words after a bare number that say what is counted. Any plural does too. */
export const NOUNS: ReadonlySet<string> = new Set(
  (
    "action average avg call char character click client concurrent connection copy dau device " +
    "driver entry event fan follower hit id insert item key link machine mau media message msg new node op " +
    "peak people person ping post query r read record req request ride row server session socket " +
    "stream tok token total trip tweet txn update upload url user video view write 个 次 条"
  ).split(" "),
);

function bySpelling(
  units: readonly (readonly [factor: number, words: string])[],
): Map<string, number> {
  return new Map(
    units.flatMap(([factor, words]) => words.split(" ").map((word) => [word, factor] as const)),
  );
}
