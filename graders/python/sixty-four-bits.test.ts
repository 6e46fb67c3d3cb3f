import { expect, test } from "vitest";
import { bridge, load, printed } from "../fixtures/toy-python.ts";

/* Each expected text is what a 64-bit CPython 3.11 prints with PYTHONHASHSEED=0. */

const PRELUDE = `import array, bisect, collections, copy, dataclasses, decimal, enum, fractions, functools, heapq
import io, itertools, pickle, random, re, struct, sys, uuid
from collections import deque
BIG = 2**53
@dataclasses.dataclass(frozen=True)
class Seat:
  row: int
  name: str
class Color(enum.Enum): RED = 1
class Named:
  def __hash__(self): return hash("a")
  def __eq__(self, other): return other == "a"
class Recent(deque):
  def __init__(self, size): super().__init__(maxlen=size)
def raised(call):
  try: call()
  except Exception as error: return type(error).__name__
`;

function print(expression: string, prelude = PRELUDE) {
  printed.length = 0;
  load(`${prelude}\nprint(repr((${expression})))`);
  return printed.join("\n");
}

test.each([
  ["sys.maxsize, sys.maxsize.bit_length()", "(9223372036854775807, 63)"],
  [
    "list(itertools.islice('abc', BIG)), list(itertools.islice('abc', 1, sys.maxsize, BIG))",
    "(['a', 'b', 'c'], ['b'])",
  ],
  [
    "[raised(lambda: itertools.islice('a', n)) for n in (-1, 2**63, 1.5)]",
    "['ValueError', 'ValueError', 'ValueError']",
  ],
  [
    "list(zip('a', itertools.repeat(0, BIG))), next(itertools.count(BIG))",
    "([('a', 0)], 9007199254740992)",
  ],
  [
    "list(deque('ab', BIG)), deque(maxlen=BIG).maxlen, list(deque('abc', maxlen=2))",
    "(['a', 'b'], 9007199254740992, ['b', 'c'])",
  ],
  [
    "Recent(BIG).maxlen, Recent(2).maxlen, raised(lambda: deque(maxlen=-1))",
    "(9007199254740992, 2, 'ValueError')",
  ],
  [
    "isinstance(deque(), deque), isinstance(deque(), Recent), isinstance([], deque)",
    "(True, False, False)",
  ],
  [
    "pickle.loads(pickle.dumps(deque('ab', 2))), copy.deepcopy(deque[int]([1]))",
    "(deque(['a', 'b'], maxlen=2), deque([1]))",
  ],
  [
    "type(deque(maxlen=2)) is deque, pickle.loads(pickle.dumps(deque('a', BIG))).maxlen, copy.deepcopy(deque('a', BIG)).maxlen",
    "(True, 9007199254740992, 9007199254740992)",
  ],
  [
    "'a,b'.split(',', sys.maxsize), b'a b'.rsplit(maxsplit=sys.maxsize), 'aa'.replace('a', 'b', sys.maxsize)",
    "(['a', 'b'], [b'a', b'b'], 'bb')",
  ],
  [
    "re.sub('a', 'b', 'aa', count=sys.maxsize), re.compile('a').findall('aa', 0, sys.maxsize)",
    "('bb', ['a', 'a'])",
  ],
  [
    "(row := [0], row.insert(sys.maxsize, BIG), row.insert(-sys.maxsize, 1))[0]",
    "[1, 0, 9007199254740992]",
  ],
  ["functools.lru_cache(maxsize=BIG)(abs)(-1)", "1"],
  [
    "heapq.nsmallest(BIG, iter([2, 1])), collections.Counter('a').most_common(BIG), [1][:BIG]",
    "([1, 2], [('a', 1)], [1])",
  ],
  [
    "len(range(BIG)), len(range(BIG, 0, -3)), raised(lambda: len(range(2**63)))",
    "(9007199254740992, 3002399751580331, 'OverflowError')",
  ],
  [
    "random.Random(1).sample(range(2**40), 2), random.Random(1).choice(range(2**40))",
    "([140719340484, 258793550908], 140719340484)",
  ],
  [
    "bisect.bisect_left(range(BIG), 10**20, key=lambda n: n * n), bisect.bisect(range(BIG), 7)",
    "(10000000000, 8)",
  ],
  [
    "list(array.array('l', [-BIG])), array.array('L').itemsize, array.array('I').itemsize",
    "([-9007199254740992], 8, 4)",
  ],
  [
    "isinstance(array.array('b'), array.array), list(pickle.loads(pickle.dumps(array.array('l', [BIG]))))",
    "(True, [9007199254740992])",
  ],
  [
    "[struct.calcsize(it) for it in 'l L n N P bl <l =L i'.split()]",
    "[8, 8, 8, 8, 8, 16, 4, 4, 4]",
  ],
  [
    "struct.unpack('lL', struct.pack('lL', -BIG, BIG)), struct.pack('<l', -2)",
    "((-9007199254740992, 9007199254740992), b'\\xfe\\xff\\xff\\xff')",
  ],
  [
    "io.BytesIO(b'ab').read(2**32 - 1), (file := io.BytesIO(b'ab'), file.seek(2**32), file.read())[2]",
    "(b'ab', b'')",
  ],
  [
    "raised(lambda: struct.unpack_from('B', b'a', 2**32)), raised(lambda: struct.Struct('B').unpack_from(b'a', 2**32))",
    "('error', 'error')",
  ],
  ["sys.hash_info.width, sys.hash_info.modulus", "(64, 2305843009213693951)"],
  ["hash('kata'), hash(b'kata'), hash('')", "(-3575116780296060711, -3575116780296060711, 0)"],
  [
    "hash(2**40), hash(2**61), hash(-1), hash(-BIG), hash(True)",
    "(1099511627776, 1, -2, -9007199254740992, 1)",
  ],
  [
    "hash(0.5), hash(2.0**40), hash(fractions.Fraction(1, 3)), hash(decimal.Decimal('0.5')), hash(1e999)",
    "(1152921504606846976, 1099511627776, 1537228672809129301, 1152921504606846976, 314159)",
  ],
  [
    "hash(('kata', -7, ())), hash(Seat(1, 'a')), hash(Color.RED), hash(Named()), hash(uuid.UUID(int=BIG))",
    "(9091869595582362168, 3906047847676358913, -6187925939037168313, 4644417185603328019, 9007199254740992)",
  ],
  [
    "hash(frozenset('ab')) == hash(frozenset('ba')), raised(lambda: hash(([],)))",
    "(True, 'TypeError')",
  ],
  ["{'a': 1}[Named()], Seat(1, 'a') in {Seat(1, 'a')}, {2**40: 1}[2.0**40]", "(1, True, 1)"],
])("%s", (expression, expected) => {
  expect(print(expression)).toBe(expected);
});

test("a class may have a length of 2**31 or more", () => {
  expect(print("len(Bits())", "class Bits:\n  def __len__(self): return 2**40")).toBe(`${2 ** 40}`);
});

test("a method of the attempt gets sys.maxsize as it is", () => {
  const source = "import sys\nclass Trie:\n  def insert(self, key): return key";
  expect(print("Trie().insert(sys.maxsize)", source)).toBe("9223372036854775807");
});

test("sys.maxsize survives a trip through JSON", () => {
  const sent = load("import sys\ndef run(): return [sys.maxsize, -sys.maxsize]")();
  const receive = load("import sys\ndef run(it): return it == [sys.maxsize, -sys.maxsize]", [
    "json",
  ]);
  expect(receive(JSON.parse(JSON.stringify(sent)))).toBe(true);
  expect(load("def run(): return 2**63 - 2")).toThrow("below 2**53");
});

test("code that only iterates over ranges keeps the fast len", () => {
  const source = "class Box:\n  def __len__(self): return len([i for i in reversed(range(2))])";
  expect(print("len", source)).toBe("<built-in function len>");
});

test.each([
  ["[].insert(2**40, 1)", true],
  ["'a'.split(',', 2**40)", true],
  ["2.0 ** 2000", false],
])("when %s overflows, a note names the 32 bits: %s", (expression, isNamed) => {
  expect(load(`def run(): return ${expression}`)).toThrow();
  expect(bridge.hiddenCauses.takeNote()?.includes("32-bit") ?? false).toBe(isNamed);
});
