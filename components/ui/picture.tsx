import type { CSSProperties, ReactElement, ReactNode } from 'react'
import { mostDots } from '#components/ui/pips.tsx'
import { ringDots } from '#components/ui/ring.tsx'

// The light colors of tokens.css as hex codes: the image library supports neither oklch nor stylesheets.
const colours = {
  enamel: '#f4f7fa',
  surface: '#fcfdff',
  ink: '#151d2d',
  muted: '#545e6f',
  rim: '#1a48bc',
  soft: '#cfdcf3',
  coffee: '#4f2f1e',
  crema: '#ae794c',
  speckle: '#b7c5db',
}

export type PictureFacts = {
  /** Short line above the title. */
  kicker: string
  title: string
  /** Replaces a title that cannot be drawn. */
  instead: string
  lines: readonly string[]
  /** The number of guests, below. */
  count: string
  total: number
  filled: number
  /** The community's color. */
  rim?: string
}

/** A PNG or JPEG file with its size in pixels. */
type Image = { bytes: Uint8Array; type: string; width: number; height: number }

/** A cover replaces the ring of dots. */
type Images = { logo?: Image | null; cover?: Image | null }

// One font family per file, because the library reads only one file for each.
const face = (name: string): string => ['latin', 'latin-ext', 'vietnamese'].map((part) => `${name} ${part}`).join(', ')

const column: CSSProperties = { display: 'flex', flexDirection: 'column' }

/** The preview picture of a link on other sites, 1200 × 630 pixels, for next/og. */
export function Picture(facts: PictureFacts, { logo, cover }: Images = {}): ReactElement {
  const { kicker, title, instead, lines, count, total, filled, rim = colours.rim } = facts
  const textScale = cover ? 0.76 : logo ? 0.9 : 1
  const heading = drawable(title) ?? instead
  const below = lines.map(drawable).filter((line) => line !== null && line !== heading)
  return (
    <div
      style={{
        ...column,
        width: '100%',
        height: '100%',
        background: colours.enamel,
        color: colours.ink,
        fontFamily: face('Text'),
        borderBottom: `20px solid ${rim}`,
      }}
    >
      <Speckles />
      <div style={{ display: 'flex', flexGrow: 1, alignItems: 'center', padding: '0 64px 0 72px' }}>
        <div style={{ ...column, width: cover ? 488 : 660, marginRight: 56 }}>
          {logo ? (
            <div style={{ display: 'flex', marginBottom: 18 }}>
              <Whole image={logo} width={432} height={72} radius={8} />
            </div>
          ) : null}
          <Clamped lines={1} style={{ fontSize: 28, color: colours.muted }}>
            {drawable(kicker) ?? ''}
          </Clamped>
          <Clamped
            lines={3}
            style={{ margin: '22px 0 30px', ...headingStyle, fontSize: titleSize(heading) * textScale }}
          >
            {heading}
          </Clamped>
          {below.map((line) => (
            <Clamped key={line} lines={2} style={{ fontSize: cover ? 30 : 34, lineHeight: 1.35 }}>
              {line}
            </Clamped>
          ))}
          {cover && count ? <Count>{count}</Count> : null}
        </div>
        {cover ? (
          <div style={{ ...column, alignItems: 'center', width: 520 }}>
            <Whole image={cover} width={520} height={520} radius={12} />
          </div>
        ) : (
          <div style={{ ...column, alignItems: 'center', width: 348 }}>
            <RingOf total={total} filled={filled} rim={rim} />
            <Count>{count}</Count>
          </div>
        )}
      </div>
    </div>
  )
}

/** An image without cropping, as large as fits this size. */
function Whole({
  image,
  width,
  height,
  radius,
}: {
  image: Image
  width: number
  height: number
  radius: number
}): ReactNode {
  const scale = Math.min(width / image.width, height / image.height)
  return (
    // biome-ignore lint/performance/noImgElement: this is drawn into a picture
    <img
      src={`data:${image.type};base64,${Buffer.from(image.bytes).toString('base64')}`}
      alt=""
      width={Math.ceil(image.width * scale)}
      height={Math.ceil(image.height * scale)}
      style={{ borderRadius: radius }}
    />
  )
}

function Count({ children }: { children: string }): ReactNode {
  return (
    <div style={{ display: 'flex', marginTop: 30, fontFamily: 'Mono latin', fontSize: 25, color: colours.muted }}>
      {children}
    </div>
  )
}

const headingStyle: CSSProperties = {
  fontFamily: face('Heading'),
  fontWeight: 700,
  letterSpacing: '-0.035em',
  lineHeight: 1.04,
}

function Clamped({ lines, style, children }: { lines: number; style: CSSProperties; children: ReactNode }): ReactNode {
  return <div style={{ display: 'block', lineClamp: lines, wordBreak: 'break-word', ...style }}>{children}</div>
}

function RingOf({ total, filled, rim }: { total: number; filled: number; rim: string }): ReactNode {
  return (
    <svg width="348" height="348" viewBox="0 0 200 200" aria-hidden="true">
      {total > mostDots ? arc(Math.min(1, filled / total), rim) : dots(total, filled, rim)}
      <circle cx="100" cy="100" r="70" fill={colours.surface} stroke={rim} strokeWidth="3.5" />
      <circle cx="100" cy="100" r="62.5" fill={colours.coffee} stroke={colours.crema} strokeWidth="1.6" />
      <path
        d="M63.2 84.4a40 40 0 0 1 40.3-24.2"
        fill="none"
        stroke={colours.crema}
        strokeWidth="4.5"
        strokeLinecap="round"
      />
    </svg>
  )
}

// These are functions, because the library does not support components inside SVG.
function dots(total: number, filled: number, rim: string): ReactNode {
  return ringDots(total).map(({ x, y, r }, at) => (
    <circle
      key={`${x} ${y}`}
      cx={x}
      cy={y}
      r={r - 1.1}
      stroke={rim}
      strokeWidth="2.2"
      fill={at < filled ? rim : colours.enamel}
    />
  ))
}

function arc(share: number, rim: string): ReactNode {
  const around = 2 * Math.PI * 88
  return (
    <g fill="none" strokeWidth="8" transform="rotate(-90 100 100)">
      <circle cx="100" cy="100" r="88" stroke={colours.soft} />
      <circle cx="100" cy="100" r="88" stroke={rim} strokeDasharray={`${around * share} ${around}`} />
    </g>
  )
}

// Scattered by a fixed formula, so that a picture always has the same bytes. Only near the edges, away from the text.
const speckles = Array.from({ length: 64 }, (_, at) => ({
  x: Math.round((at * 397 + 31 * (at % 7)) % 1200),
  y: at % 2 === 0 ? Math.round((at * 53) % 92) : 630 - 20 - Math.round((at * 71) % 92),
  r: 1.4 + (at % 4) * 0.7,
}))

function Speckles(): ReactNode {
  return (
    <svg width="1200" height="610" viewBox="0 0 1200 610" aria-hidden="true" style={{ position: 'absolute' }}>
      {speckles.map(({ x, y, r }) => (
        <circle key={`${x} ${y}`} cx={x} cy={y} r={r} fill={colours.speckle} />
      ))}
    </svg>
  )
}

// The characters in the fonts of preview pictures. tests/unit/components/picture.test.ts checks each of them.
const drawn =
  '\\x20-\\x7E\\xA1-\\xAC\\xAE-\\xFF\\u0100-\\u017E\\u01A0\\u01A1\\u01AF\\u01B0\\u0218-\\u021B\\u1E80-\\u1E85\\u1E9E\\u1EA0-\\u1EF9' +
  '\\u2013\\u2014\\u2018-\\u201A\\u201C-\\u201E\\u2022\\u2026\\u2039\\u203A\\u20AC\\u2122'
const strange = new RegExp(`[^${drawn}]`, 'gu')
const letters = /[\p{L}\p{M}\p{N}]/u

/**
 * Removes emoji and symbols that the fonts of preview pictures lack. Null if letters are missing, since half a title would
 * mislead. The image library would otherwise download fonts.
 */
export function drawable(text: string): string | null {
  const composed = text.normalize('NFC').replace(/\s/g, ' ')
  // Variation selectors and the keycap are marks in Unicode, but belong to emoji.
  const signs = (composed.match(strange) ?? []).filter((sign) => !/[\uFE0E\uFE0F\u20E3]/u.test(sign))
  if (signs.some((sign) => letters.test(sign))) return null
  return composed.replace(strange, '').replace(/ +/g, ' ').trim() || null
}

/** The font size at which a title fits on three lines. */
function titleSize(title: string): number {
  return title.length <= 24 ? 92 : title.length <= 48 ? 72 : 54
}
