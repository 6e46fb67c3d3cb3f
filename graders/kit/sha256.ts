/** The first 32 bits of the fractional part of a number. */
const fraction = (root: number): number => Math.floor((root % 1) * 2 ** 32);
const primes = [2];
for (let n = 3; primes.length < 64; n += 2) if (primes.every((p) => n % p !== 0)) primes.push(n);
const INITIAL = Uint32Array.from(primes.slice(0, 8), (prime) => fraction(Math.sqrt(prime)));
const ROUND = Uint32Array.from(primes, (prime) => fraction(Math.cbrt(prime)));

// Reused between calls, so that hashing allocates only the digest.
const words = new Int32Array(64);
const state = new Uint32Array(8);
const tail = new Uint8Array(128);

/** Returns the 32-byte SHA-256 digest. O(length). Source: FIPS 180-4. */
export function sha256(bytes: Uint8Array): Uint8Array {
  const { length } = bytes;
  const blocksEnd = length & ~63;
  state.set(INITIAL);
  for (let at = 0; at < blocksEnd; at += 64) compress(bytes, at);
  // Padding: the remaining bytes, a 1 bit, zeros, and the bit length in a block's last 8 bytes.
  const end = length - blocksEnd < 56 ? 64 : 128;
  tail.fill(0, 0, end);
  for (let at = blocksEnd; at < length; at += 1) tail[at - blocksEnd] = bytes[at]!;
  tail[length - blocksEnd] = 0x80;
  for (let i = 0, bits = length * 8; bits > 0; i += 1, bits = Math.floor(bits / 256)) {
    tail[end - 1 - i] = bits % 256;
  }
  for (let at = 0; at < end; at += 64) compress(tail, at);
  const digest = new Uint8Array(32);
  for (let i = 0; i < 32; i += 1) digest[i] = state[i >> 2]! >>> (24 - 8 * (i & 3));
  return digest;
}

function compress(bytes: Uint8Array, from: number): void {
  for (let i = 0, at = from; i < 16; i += 1, at += 4) {
    words[i] = (bytes[at]! << 24) | (bytes[at + 1]! << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!;
  }
  for (let i = 16; i < 64; i += 1) {
    const x = words[i - 15]!;
    const y = words[i - 2]!;
    const s0 = ((x >>> 7) | (x << 25)) ^ ((x >>> 18) | (x << 14)) ^ (x >>> 3);
    const s1 = ((y >>> 17) | (y << 15)) ^ ((y >>> 19) | (y << 13)) ^ (y >>> 10);
    words[i] = words[i - 16]! + s0 + words[i - 7]! + s1;
  }
  let a = state[0]! | 0;
  let b = state[1]! | 0;
  let c = state[2]! | 0;
  let d = state[3]! | 0;
  let e = state[4]! | 0;
  let f = state[5]! | 0;
  let g = state[6]! | 0;
  let h = state[7]! | 0;
  for (let i = 0; i < 64; i += 1) {
    const s1 = ((e >>> 6) | (e << 26)) ^ ((e >>> 11) | (e << 21)) ^ ((e >>> 25) | (e << 7));
    const t1 = (h + s1 + ((e & f) ^ (~e & g)) + ROUND[i]! + words[i]!) | 0;
    const s0 = ((a >>> 2) | (a << 30)) ^ ((a >>> 13) | (a << 19)) ^ ((a >>> 22) | (a << 10));
    const t2 = (s0 + ((a & b) ^ (a & c) ^ (b & c))) | 0;
    h = g;
    g = f;
    f = e;
    e = (d + t1) | 0;
    d = c;
    c = b;
    b = a;
    a = (t1 + t2) | 0;
  }
  state[0]! += a;
  state[1]! += b;
  state[2]! += c;
  state[3]! += d;
  state[4]! += e;
  state[5]! += f;
  state[6]! += g;
  state[7]! += h;
}
