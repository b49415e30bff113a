import type { Root } from 'hast'
import type { PictureView } from '#domains/site/pictures/rules'
import { accentShades, type Shades } from '#domains/site/rules-accent-color'
import { isMembersOnly, type SiteAccess } from '#domains/site/view'
import { hasSeatLink } from '#lib/auth/personal-links'
import { seatWarning } from '#lib/auth/seat-warning'
import { siteLanguage } from '#lib/language'
import { toMailHtml } from '#lib/markdown/mail-html'
import { toPlainText } from '#lib/markdown/plain-text'
import { withoutPictures } from '#lib/markdown/without-pictures'
import { escapeHtml } from '#lib/text/html'
import { directionOf, isolateBidi } from '#lib/text/unicode'
import { withColon, withLabel } from '#lib/text/wording'
import { t } from '#lib/translation/t'
import type { MailPicture, RenderedMail } from './payload-and-template-types.ts'

export { isolateBidi }

/** A link with a label. Bare URLs are not shown in HTML, since long ones make phones scroll sideways. */
export type MailLink = { label: string; url: string }

/** An email's card for an event. `facts` are its date and place. `cover` needs an absolute URL, and is HTML-only. */
export type EventCard = {
  title: string
  facts: readonly (string | MailLink)[]
  tile?: { month: string; day: string }
  cover?: PictureView | undefined
  canceled?: boolean
}

/** A person or organization. `picture` is the absolute URL of a square picture, and is HTML-only. */
type Profile = { name: string; line?: string | undefined; url?: string | undefined; picture?: string | undefined }

/** A part of an email. `link` is shown as a button, at most one per email. */
export type MailBlock =
  | EventCard
  /** Lines that say what has changed, shown in bold at the start of the email. */
  | { news: readonly string[] }
  /** A few topics or takeaways, as sticky notes. */
  | { heading: string; notes: readonly string[] }
  | { heading: string; profiles: readonly Profile[] }
  | { text: string }
  /** What someone wrote in Markdown, as its sanitized syntax tree. `siteUrl` completes links to our own pages. */
  | { markdown: Root; siteUrl: string }
  | { link: MailLink }
  | { text: string; links: readonly MailLink[] }
  /** With `isInPreview`, the preview text begins with the code, so a locked phone shows it. */
  | { code: string; isInPreview?: boolean }
  /** Small print. With `asksForReply`, it is omitted if the community has no contact address. */
  | { small: string; asksForReply?: true }
  /** A small embedded picture, with an equivalent link for readers whose mail program hides pictures. */
  | { picture: MailPicture; link: MailLink }

/** The community that an email comes from. `contactEmail` is the Reply-To; without it, replies may go unread. */
export type MailSender = {
  name: string
  contactEmail: string | null
  accent?: string | null
  mailLogo?: string | null
  access?: SiteAccess
}

export const organizerFooter = () => t('You got this email because you’re an organizer.')

/** Percent-encodes the last character of a URL if mail programs could cut it off, such as "-" or "_". */
export function mailSafeUrl(url: string): string {
  return url.replace(/[-_.,;:!'()*~]$/, (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`)
}

// Detects a text's writing direction, because mail programs drop `dir="auto"`. A title within a sentence doesn't count.
const dirAttributeOf = (text: string) =>
  ` dir="${directionOf(text.replace(/\u2068[^\u2068\u2069]*\u2069/g, '').trim() || text)}"`
const linesToHtml = (text: string) => escapeHtml(text).replaceAll('\n', '<br>')

const fontFamily = "font-family:'Segoe UI',-apple-system,system-ui,Roboto,Helvetica,Arial,sans-serif"
const mono = "font-family:ui-monospace,Menlo,Consolas,'Courier New',monospace"
const tableAttributes = 'role="presentation" cellpadding="0" cellspacing="0" border="0"'
const wordWrap = 'word-break:break-word;overflow-wrap:anywhere'

/** A table row. It is spaced by cell padding, since Outlook for Windows ignores most margins. */
const textRowHtml = (text: string, style: string, inner: string, tone = 'ink') =>
  `<tr><td class="${tone}"${dirAttributeOf(text)} style="${fontFamily};${wordWrap};${style}">${inner}</td></tr>`

/** The lines after the first are less important, such as the old date below a new one. */
function withBoldFirstLine(text: string): string {
  const [first = '', ...rest] = text.split('\n')
  return [`<strong>${linesToHtml(first)}</strong>`, ...rest.map(linesToHtml)].join('<br>')
}

const linkHtml = ({ label, url }: MailLink, color: string) =>
  `<a class="link" href="${escapeHtml(mailSafeUrl(url))}" style="color:${color};text-decoration:underline">${escapeHtml(label)}</a>`

const buttonHtml = ({ label, url }: MailLink, { fill, on }: Shades) =>
  `<table ${tableAttributes}><tr><td class="button" bgcolor="${fill}" style="background:${fill};border-radius:24px;mso-padding-alt:12px 24px"><a class="on-button" href="${escapeHtml(mailSafeUrl(url))}" style="${fontFamily};display:inline-block;padding:12px 24px;font-size:16px;line-height:24px;font-weight:600;color:${on};text-decoration:none">${escapeHtml(label)}</a></td></tr></table>`

const body = 'font-size:16px;line-height:24px;color:#151c2c'
const small = 'font-size:13px;line-height:20px;color:#5a6276'

const fullWidthTable = (rows: string) =>
  `<table ${tableAttributes} width="100%" style="table-layout:fixed">${rows}</table>`

/** The HTML of a styled box around table rows, with `below` pixels of space under it. */
const boxHtml = (name: string, style: string, rows: string, below = 20) =>
  `<tr><td style="padding:0 0 ${below}px">${fullWidthTable(`<tr><td class="${name}" style="${style}">${fullWidthTable(rows)}</td></tr>`)}</td></tr>`

const cardWidth = 510

/** Renders an event's cover uncropped, but short enough to keep the email's button on a phone’s first screen. */
function renderCoverImageRow({ url, alt, width, height }: PictureView): string {
  const shown = Math.ceil(Math.min(cardWidth, width, (288 * width) / height))
  const fills = shown === cardWidth
  const image = `<img src="${escapeHtml(url)}" width="${shown}" alt="${escapeHtml(alt)}" style="display:block;max-width:100%;height:auto;border:0;border-radius:${fills ? '13px 13px 0 0' : '8px'}">`
  return `<tr><td class="page muted" align="center" style="${fontFamily};${small};background:#f3f6fa;border-radius:13px 13px 0 0;padding:${fills ? 0 : 12}px">${image}</td></tr>`
}

const dateTile = ({ month, day }: NonNullable<EventCard['tile']>, { fill, on }: Shades) =>
  `<td width="62" valign="top" aria-hidden="true"><table ${tableAttributes} width="48" style="${fontFamily};font-weight:700"><tr><td align="center" bgcolor="${fill}" style="padding:2px 0;border-radius:10px 10px 0 0;font-size:11px;line-height:16px;color:${on}">${month.toUpperCase()}</td></tr><tr><td class="page ink" align="center" style="border-radius:0 0 10px 10px;background:#eaeef5;font-size:18px;line-height:30px;color:#151c2c">${day}</td></tr></table></td>`

function eventCardHtml({ title, facts, tile, cover, canceled }: EventCard, shades: Shades): string {
  const heading = `<h1 style="margin:0;font-size:20px;line-height:26px;font-weight:700${canceled ? ';text-decoration:line-through' : ''}">${linesToHtml(title)}</h1>`
  const lines = facts.map((fact) => {
    const [text, inner] =
      typeof fact === 'string' ? [fact, linesToHtml(fact)] : [fact.label, linkHtml(fact, shades.rim)]
    return textRowHtml(text, 'font-size:15px;line-height:22px;color:#151c2c;padding:4px 0 0', inner)
  })
  const words = fullWidthTable(textRowHtml(title, 'color:#151c2c', heading) + lines.join(''))
  const beside = fullWidthTable(`<tr>${tile ? dateTile(tile, shades) : ''}<td valign="top">${words}</td></tr>`)
  const rows = `${cover ? renderCoverImageRow(cover) : ''}<tr><td style="padding:16px">${beside}</td></tr>`
  return boxHtml('card', 'border:1px solid #d3d9e2;border-radius:14px', rows, 16)
}

/** The first three pale colors of components/ui/tokens.css. Sticky notes and their text look the same in dark mode. */
const stickyNoteColors = ['#fbe38e', '#bfeed3', '#d2dcfe']

const logoImage = (url: string) =>
  `<img src="${escapeHtml(url)}" height="40" alt="" style="display:block;height:40px;border:0;border-radius:4px">`

function headingHtml(text: string): string {
  const heading = `<h2 style="margin:0;font-size:16px;line-height:24px;font-weight:700">${linesToHtml(text)}</h2>`
  return textRowHtml(text, `${body};padding:0 0 8px`, heading)
}

function profileHtml({ name, line, url, picture }: Profile, color: string): string {
  const image = picture
    ? `<td width="68"><img src="${escapeHtml(picture)}" width="56" height="56" alt="" style="display:block;border:0;border-radius:8px"></td>`
    : ''
  const words =
    textRowHtml(name, `${body};font-weight:600`, url ? linkHtml({ label: name, url }, color) : escapeHtml(name)) +
    (line ? textRowHtml(line, small, escapeHtml(line), 'muted') : '')
  return `<tr><td style="padding:0 0 16px">${fullWidthTable(`<tr>${image}<td>${fullWidthTable(words)}</td></tr>`)}</td></tr>`
}

function blockToHtml(block: MailBlock, shades: Shades): string {
  const color = shades.rim
  if ('title' in block) return eventCardHtml(block, shades)
  if ('news' in block) {
    const lines = block.news.map((text) => textRowHtml(text, `${body};padding:4px 0`, withBoldFirstLine(text)))
    return boxHtml('news', 'padding:10px 16px;border-radius:12px;background:#fff2cc', lines.join(''))
  }
  if ('notes' in block) {
    const notes = block.notes.map((text, at) => {
      const look = `padding:10px 14px;border-radius:3px 3px 14px 3px;background:${stickyNoteColors[at % stickyNoteColors.length]}`
      const words = textRowHtml(text, body, withBoldFirstLine(text), 'on-paper')
      return boxHtml('note', look, words, at === block.notes.length - 1 ? 20 : 8)
    })
    return headingHtml(block.heading) + notes.join('')
  }
  if ('profiles' in block)
    return headingHtml(block.heading) + block.profiles.map((profile) => profileHtml(profile, color)).join('')
  if ('markdown' in block)
    return textRowHtml(
      toPlainText(block.markdown, block.siteUrl),
      `${body};padding:0`,
      toMailHtml(block.markdown, block.siteUrl, color),
    )
  if ('picture' in block)
    return textRowHtml(
      block.link.label,
      `${body};padding:0 0 16px`,
      `<img src="cid:${block.picture.name}" width="180" height="180" alt="" style="display:block;border:0"><br>${linkHtml(block.link, color)}`,
    )
  if ('link' in block) return textRowHtml('', 'padding:8px 0 24px', buttonHtml(block.link, shades))
  if ('links' in block)
    return textRowHtml(
      block.text,
      `${body};padding:0 0 16px`,
      `${linesToHtml(block.text)} ${block.links.map((link) => linkHtml(link, color)).join(' &middot; ')}`,
    )
  if ('code' in block)
    return textRowHtml(
      '',
      `${mono};font-size:32px;line-height:40px;font-weight:700;letter-spacing:6px;color:#151c2c;padding:8px 0 24px`,
      escapeHtml(block.code),
    )
  if ('small' in block) return textRowHtml(block.small, `${small};padding:0 0 16px`, linesToHtml(block.small), 'muted')
  return textRowHtml(block.text, `${body};padding:0 0 16px`, linesToHtml(block.text))
}

const linkText = ({ label, url }: MailLink) => `${withColon(label)}\n${mailSafeUrl(url)}`

const profileText = ({ name, line, url }: Profile) =>
  `- ${line ? withLabel(isolateBidi(name), isolateBidi(line)) : isolateBidi(name)}${url ? `\n${mailSafeUrl(url)}` : ''}`

function blockToText(block: MailBlock): string {
  if ('profiles' in block) return [withColon(block.heading), ...block.profiles.map(profileText)].join('\n')
  if ('news' in block) return block.news.join('\n\n')
  if ('notes' in block)
    return [withColon(block.heading), ...block.notes.map((note) => `- ${isolateBidi(note)}`)].join('\n')
  if ('title' in block) {
    const lines = block.facts.map((fact) => (typeof fact === 'string' ? isolateBidi(fact) : linkText(fact)))
    return [isolateBidi(block.title), ...lines].join('\n')
  }
  if ('markdown' in block) return toPlainText(block.markdown, block.siteUrl)
  if ('link' in block) return linkText(block.link)
  if ('links' in block) return [block.text, ...block.links.map(linkText)].join(block.links.length === 1 ? ' ' : '\n')
  if ('code' in block) return `    ${block.code}`
  return 'small' in block ? block.small : block.text
}

/** The footer's paragraphs: a warning if a link gives a seat, then why the reader gets the email. */
function footerOf(blocks: readonly MailBlock[], why: string, contactEmail: string | null): string[] {
  const reason = contactEmail ? `${why} ${t('Questions? Reply, or write to {email}.', { email: contactEmail })}` : why
  return blocks.some((block) => hasSeatLink(blockToText(block))) ? [seatWarning(), reason] : [reason]
}

/** The preview text that mailboxes show next to the subject. */
function previewTextOf(blocks: readonly MailBlock[]): string {
  const codes = blocks.flatMap((block) => ('code' in block && block.isInPreview ? block.code : []))
  return [...codes.map((code) => t('{code} is your code.', { code })), firstTextOf(blocks)].join(' ')
}

function firstTextOf(blocks: readonly MailBlock[]): string {
  for (const block of blocks) {
    if ('news' in block) return block.news.join(' ')
    const text =
      'text' in block
        ? block.text
        : 'markdown' in block
          ? toPlainText(block.markdown, block.siteUrl).slice(0, 200)
          : null
    if (text) return text.replace(/\s+/g, ' ')
  }
  return ''
}

/** A block without the pictures that a mail program would load from the site. Embedded ones stay. */
function withoutSitePictures(block: MailBlock): MailBlock {
  if ('title' in block) return { ...block, cover: undefined }
  if ('profiles' in block)
    return { ...block, profiles: block.profiles.map((each) => ({ ...each, picture: undefined })) }
  if ('markdown' in block) return { ...block, markdown: withoutPictures(block.markdown) }

  return block
}

/** The blocks that this community's emails can have. */
function blocksFor({ contactEmail, access = 'public' }: MailSender, all: readonly MailBlock[]): readonly MailBlock[] {
  const blocks = contactEmail ? all : all.filter((block) => !('asksForReply' in block))

  // A site for members only shows pictures only with a session, which mail programs don't have.
  return isMembersOnly({ access }) ? blocks.map(withoutSitePictures) : blocks
}

const darkStyles = (color: string) =>
  `@media (prefers-color-scheme:dark){.page{background:#0c1428!important}.paper{background:#131e3a!important}.card{border-color:#303d57!important}.news{background:#3d2f10!important}.ink,.ink h1{color:#eef2fa!important}.muted{color:#aab4c8!important}.link{color:${color}!important}}`

const headHtml = (subject: string, darkColor: string) =>
  `<head><meta charset="utf-8"><meta name="viewport" content="width=device-width,initial-scale=1"><meta name="color-scheme" content="light dark"><meta name="supported-color-schemes" content="light dark"><title>${escapeHtml(subject)}</title><style>:root{color-scheme:light dark}${darkStyles(darkColor)}</style><!--[if mso]><style>td,a,h1{font-family:'Segoe UI',Arial,sans-serif!important}</style><![endif]--></head>`

/**
 * Renders an email as plain text and HTML. The HTML uses fixed-width tables, since Outlook for Windows supports little
 * else. `about` is the subject, and `why` is the footer's sentence on why the reader gets the email.
 */
export function renderMail(
  about: string,
  from: MailSender,
  all: readonly MailBlock[],
  why: string,
  footerLink?: MailLink,
): RenderedMail {
  const { name, contactEmail, accent = null, mailLogo } = from
  const shades = accentShades(accent)
  // Put the subject on one line, since an email header must not contain line breaks.
  const subject = about.replace(/\s+/g, ' ').trim()
  const blocks = blocksFor(from, all)
  const footer = footerOf(blocks, why, contactEmail)
  const footerText = (footerLink ? [...footer, linkText(footerLink)] : footer).join('\n')
  const text = `${blocks.map(blockToText).filter(Boolean).join('\n\n')}\n\n-- \n${name}\n${footerText}\n`
  const rows = [
    mailLogo ? textRowHtml(name, 'padding:0 0 8px', logoImage(mailLogo)) : '',
    textRowHtml(name, `${small};font-weight:600;padding:0 0 16px`, escapeHtml(name), 'muted'),
    ...blocks.map((block) => blockToHtml(block, shades.light)),
    ...footer.map((line) => textRowHtml(line, `${small};padding:8px 0 0`, escapeHtml(line), 'muted')),
    footerLink ? textRowHtml(footerLink.label, `${small};padding:8px 0 0`, linkHtml(footerLink, shades.light.rim)) : '',
  ]
  const html = `<!doctype html><html lang="${siteLanguage()}">${headHtml(subject, shades.dark.rim)}<body class="page" style="margin:0;padding:0;background:#f3f6fa"><div style="display:none;max-height:0;overflow:hidden;mso-hide:all">${escapeHtml(previewTextOf(blocks))}</div><table ${tableAttributes} width="100%" class="page" bgcolor="#f3f6fa" style="background:#f3f6fa"><tr><td align="center" style="padding:24px 12px"><!--[if mso]><table ${tableAttributes} width="560"><tr><td><![endif]--><table ${tableAttributes} width="100%" class="paper" bgcolor="#fdfefe" style="max-width:560px;background:#fdfefe;border-radius:20px"><tr><td align="left" style="padding:24px">${fullWidthTable(rows.join(''))}</td></tr></table><!--[if mso]></td></tr></table><![endif]--></td></tr></table></body></html>`
  const pictures = blocks.flatMap((block) => ('picture' in block ? [block.picture] : []))
  return {
    subject,
    text,
    html,
    community: name,
    ...(pictures.length > 0 && { pictures }),
    ...(contactEmail && { replyTo: contactEmail }),
  }
}
