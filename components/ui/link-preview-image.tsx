import type { CSSProperties, ReactElement, ReactNode } from 'react'
import { directionOf, splitWords } from '#lib/text/unicode'
import { t } from '#lib/translation/t'
import { maxDots } from './count-dots-and-bar.tsx'
import { logoDots } from './logo.tsx'

// The light theme's colors from tokens.css, as hex codes, because next/og supports neither oklch nor stylesheets.
const colors = {
  surface: '#fcfdff',
  ink: '#151d2d',
  muted: '#545e6f',
  rim: '#1a48bc',
  coffee: '#4f2f1e',
}

export type LinkPreviewContent = {
  /** The community's name, beside its logo. */
  kicker: string
  title: string
  /** The fallback title, used if the fonts can't draw `title`. */
  fallbackTitle: string
  /** Lines of text below the title: first the date, then others in smaller type. */
  lines: readonly string[]
  topics?: readonly string[]
  /** The attendance as text, shown beside one dot per seat. */
  count: string
  total: number
  filled: number
  /** `accent` is the community's color, and `rim` is the shade of it used for text and dots. */
  accent?: string
  rim?: string
}

/** A PNG or JPEG file that we have encoded, with its size in pixels. Never pass an upload as it came. */
type Image = { bytes: Uint8Array; type: string; width: number; height: number }

/**
 * The preview's pictures. The SVG `generatedCover` fills the background, unless there is an uploaded `cover`, which is
 * drawn on the accent color. It is the only SVG, and has no user's text.
 */
type Images = { logo?: Image | null; cover?: Image | null; generatedCover?: string }

/** Draws the texts that the site's fonts lack. `drawable` are those for which it has every character. */
export type OtherFonts = {
  drawable: ReadonlySet<string>
  draw: (
    text: string,
    style: { size: number; bold: boolean; color: string; width: number; lines: number },
  ) => Promise<Image>
}

// Each font subset is registered as its own family, because next/og reads only one file per family.
const fontFamilyOf = (name: string): string =>
  ['latin', 'latin-ext', 'vietnamese'].map((part) => `${name} ${part}`).join(', ')

const column: CSSProperties = { display: 'flex', flexDirection: 'column' }
const row: CSSProperties = { display: 'flex', alignItems: 'center' }
const shadow = '7px 9px 0 rgba(0, 0, 0, 0.2)'

/** The link preview image for other sites, 1200 × 630 pixels, rendered by next/og: a text card beside the cover. */
export function LinkPreviewImage(
  facts: LinkPreviewContent,
  { logo, cover, generatedCover }: Images = {},
  fonts?: OtherFonts,
): ReactElement {
  const { accent = colors.rim } = facts
  return (
    <div
      style={{
        ...row,
        width: '100%',
        height: '100%',
        background: accent,
        color: colors.ink,
        fontFamily: fontFamilyOf('Text'),
      }}
    >
      {generatedCover && !cover ? (
        // biome-ignore lint/performance/noImgElement: this is drawn into a picture
        <img
          src={dataUrl('image/svg+xml', generatedCover)}
          alt=""
          width={1200}
          height={630}
          style={{ position: 'absolute', top: 0, left: 0 }}
        />
      ) : null}
      <div
        style={{
          ...column,
          width: 540,
          height: 558,
          marginLeft: 36,
          borderRadius: 28,
          background: colors.surface,
          boxShadow: shadow,
        }}
      >
        <PreviewCardText {...facts} logo={logo ?? null} fonts={fonts} />
      </div>
      {cover ? (
        <div style={{ ...row, justifyContent: 'center', width: 624 }}>
          <ContainedImage image={cover} width={552} height={558} style={{ borderRadius: 20, boxShadow: shadow }} />
        </div>
      ) : null}
    </div>
  )
}

function PreviewCardText({
  logo,
  fonts,
  ...facts
}: LinkPreviewContent & WithFonts & { logo: Image | null }): ReactNode {
  const {
    kicker,
    title,
    fallbackTitle: fallback,
    lines,
    count,
    total,
    filled,
    accent = colors.rim,
    rim = colors.rim,
  } = facts
  // A text with a missing letter or sign would mislead, so it is left out.
  const toDrawableText = (text: string) =>
    text.trim() && (isInSiteFonts(text) || fonts?.drawable.has(text)) ? text : null
  const heading = toDrawableText(title) ?? toDrawableText(fallback) ?? ''
  const [day, ...below] = lines
    .map(toDrawableText)
    .filter((line) => line !== null)
    .filter((line) => line !== heading)
  const topics = (facts.topics ?? []).flatMap((topic) => toDrawableText(topic) ?? [])
  const shown = topics.slice(0, 3)
  const more = (facts.topics?.length ?? 0) - shown.length
  const foot = [count, shown.length > 0 && more > 0 ? moreTopicsText(more) : '']
    .filter((text) => text && isInSiteFonts(text))
    .join(' · ')
  const name = toDrawableText(kicker) ?? ''
  const brief = shown.length > 0
  return (
    <div style={{ ...column, flexGrow: 1, justifyContent: 'space-between', padding: '34px 38px' }}>
      <div style={{ ...row, gap: 16 }}>
        {logo ? (
          <ContainedImage image={logo} width={name.length > 40 ? 130 : 190} height={66} style={{ borderRadius: 8 }} />
        ) : (
          <QuorumLogo rim={rim} />
        )}
        <LineClampedText
          fonts={fonts}
          lines={4}
          width={logo ? 258 : 392}
          style={{
            ...headingStyle,
            letterSpacing: '-0.02em',
            lineHeight: 1.12,
            flex: 1,
            fontSize: name.length > 40 ? 19 : 25,
          }}
        >
          {name}
        </LineClampedText>
      </div>
      <div style={column}>
        <LineClampedText
          fonts={fonts}
          lines={brief ? 2 : 5}
          width={464}
          style={{ ...headingStyle, paddingBottom: 6, fontSize: fitTitleFontSize(heading, brief) }}
        >
          {heading}
        </LineClampedText>
        <div style={{ ...row, alignItems: 'stretch', gap: 16, marginTop: brief ? 8 : 22 }}>
          <div style={{ width: 8, borderRadius: 4, background: accent }} />
          <div style={{ ...column, flex: 1 }}>
            <LineClampedText
              fonts={fonts}
              lines={below.length > 0 ? 2 : 4}
              style={{
                ...headingStyle,
                letterSpacing: '-0.02em',
                lineHeight: 1.25,
                fontSize: brief ? 22 : (day?.length ?? 0) > 26 ? 26 : 30,
              }}
            >
              {day ?? ''}
            </LineClampedText>
            {below.map((line) => (
              <LineClampedText
                fonts={fonts}
                key={line}
                lines={1}
                style={{ fontSize: 26, lineHeight: 1.35, color: colors.muted }}
              >
                {line}
              </LineClampedText>
            ))}
          </div>
        </div>
      </div>
      {brief ? <TopicStrips fonts={fonts} titles={shown} /> : null}
      <div style={{ ...row, gap: 14, height: brief ? 30 : 44, fontSize: brief ? 22 : 26, color: colors.muted }}>
        {count && !brief ? <SeatDots total={total} filled={filled} rim={rim} /> : null}
        {foot.replace(/\s/g, ' ')}
      </div>
    </div>
  )
}

const stickyNoteColors = ['#ffe9a0', '#d2f0de', '#dbe5ff']

function TopicStrips({ titles, fonts }: WithFonts & { titles: readonly string[] }): ReactNode {
  return (
    <div style={{ ...column, gap: 8 }}>
      {titles.map((title, at) => (
        <div
          key={stickyNoteColors[at]}
          style={{ ...column, padding: '7px 14px', borderRadius: '4px 4px 16px 4px', background: stickyNoteColors[at] }}
        >
          <LineClampedText fonts={fonts} lines={2} style={{ fontSize: 22, lineHeight: 1.15 }}>
            {title}
          </LineClampedText>
        </div>
      ))}
    </div>
  )
}

/** One dot per seat. If there are many seats, ten dots show the share that is taken. */
function SeatDots({ total, filled, rim }: { total: number; filled: number; rim: string }): ReactNode {
  const count = total > maxDots ? 10 : total
  const taken = Math.floor((Math.min(filled, total) * count) / total)
  const [side, across] = count > 12 ? [14, Math.ceil(count / 2)] : [16, count]
  return (
    <div style={{ display: 'flex', flexWrap: 'wrap', gap: 4, width: across * (side + 4) }}>
      {Array.from({ length: count }, (_, at) => at).map((seat) => (
        <div
          key={seat}
          style={{
            width: side,
            height: side,
            borderRadius: side,
            border: `2px solid ${rim}`,
            background: seat < taken ? rim : colors.surface,
          }}
        />
      ))}
    </div>
  )
}

const dataUrl = (type: string, content: Uint8Array | string) =>
  `data:${type};base64,${Buffer.from(content).toString('base64')}`

type ContainedImageProps = { image: Image; width: number; height: number; style: CSSProperties }

function ContainedImage({ image, width, height, style }: ContainedImageProps): ReactNode {
  if (!['image/png', 'image/jpeg'].includes(image.type)) throw new Error(`A preview can’t contain ${image.type}.`)

  const scale = Math.min(width / image.width, height / image.height)
  return (
    // biome-ignore lint/performance/noImgElement: this is drawn into a picture
    <img
      src={dataUrl(image.type, image.bytes)}
      alt=""
      width={Math.ceil(image.width * scale)}
      height={Math.ceil(image.height * scale)}
      style={style}
    />
  )
}

const headingStyle: CSSProperties = {
  fontFamily: fontFamilyOf('Heading'),
  fontWeight: 700,
  letterSpacing: '-0.035em',
  lineHeight: 1.04,
}

type WithFonts = { fonts: OtherFonts | undefined }
type LineClampedTextProps = WithFonts & { lines: number; width?: number; style: CSSProperties; children: string }

async function LineClampedText({
  lines,
  width = 436,
  style,
  fonts,
  children: text,
}: LineClampedTextProps): Promise<ReactNode> {
  if (isInSiteFonts(text) || !fonts)
    return (
      <div style={{ display: 'block', lineClamp: lines, wordBreak: 'break-word', ...style }}>
        {text.replace(/\s/g, ' ')}
      </div>
    )
  const { fontSize, fontWeight, color = colors.ink } = style
  // These fonts are wider than the site's.
  const image = await fonts.draw(text, { size: 0.88 * Number(fontSize), bold: fontWeight === 700, color, width, lines })
  const justifyContent = directionOf(text) === 'rtl' ? 'flex-end' : 'flex-start'
  return (
    <div style={{ ...row, ...style, justifyContent, minHeight: 1.15 * Number(fontSize) }}>
      <ContainedImage image={image} width={Math.min(width, image.width)} height={image.height} style={{}} />
    </div>
  )
}

/** Quorum's logo, for a community without one. */
function QuorumLogo({ rim }: { rim: string }): ReactNode {
  return (
    <svg width="56" height="56" viewBox="0 0 40 40" aria-hidden="true">
      <circle cx="20" cy="20" r="10.6" fill={colors.coffee} />
      {logoDots.map(([x, y], at) => (
        <circle key={x} cx={x} cy={y} r="2.25" stroke={rim} strokeWidth="1.5" fill={at < 4 ? rim : 'none'} />
      ))}
    </svg>
  )
}

// The characters that the preview image fonts contain. tests/unit/components/link-preview-image.slow.test.ts checks each of them.
const supportedCharacters =
  '\\x20-\\x7E\\xA1-\\xAC\\xAE-\\xFF\\u0100-\\u017E\\u01A0\\u01A1\\u01AF\\u01B0\\u0218-\\u021B\\u1E80-\\u1E85\\u1E9E\\u1EA0-\\u1EF9' +
  '\\u2013\\u2014\\u2018-\\u201A\\u201C-\\u201E\\u2022\\u2026\\u2039\\u203A\\u20AC\\u2122'
const unsupportedCharacter = new RegExp(`[^${supportedCharacters}\\s]`, 'u')

/** Whether next/og may draw a text. For any other character, it would download a font. */
export const isInSiteFonts = (text: string): boolean => !unsupportedCharacter.test(text)

/** The font size at which a title, including its longest word, fits the card. With `brief` it must fit two lines. */
function fitTitleFontSize(title: string, brief: boolean): number {
  const longestWord = Math.max(1, ...splitWords(title).map((word) => word.length + 1))
  const fitting = brief ? 1500 / title.length : 340 / Math.sqrt(title.length)
  return Math.round(Math.max(brief ? 26 : 34, Math.min(brief ? 42 : 80, fitting, 820 / longestWord)))
}

const moreTopicsText = (count: number) => t('{count, plural, one {# more topic} other {# more topics}}', { count })
