import type { Root } from 'hast'
import { escapeHtml } from '../html.ts'
import { toMailHtml } from '../markdown/mail-html.ts'
import { toPlainText } from '../markdown/plain.ts'
import type { PictureView } from '../site/pictures/view.ts'
import { accentShades } from '../site/rules-accent.ts'
import type { MailPicture, RenderedMail } from './kinds.ts'

/** A link with a label. Bare URLs are not shown in HTML, since long ones make phones scroll sideways. */
export type MailLink = { label: string; url: string }

/** A part of an email. `link` is shown as a button, at most one per email. */
export type MailBlock =
  /** The subject of the email, such as an event: a title, then date and place, one per line. */
  | { title: string; facts: readonly (string | MailLink)[] }
  | { text: string }
  /** What someone wrote in Markdown, as its sanitized syntax tree. `siteUrl` completes links to our own pages. */
  | { markdown: Root; siteUrl: string }
  | { link: MailLink }
  /** A sentence followed by links. */
  | { text: string; links: readonly MailLink[] }
  /** An event’s cover, with its full URL. Not in the plain text. */
  | { cover: PictureView }
  | { code: string }
  /** `asksForReply` leaves it out if the community has no contact address. */
  | { small: string; asksForReply?: true }
  /** A small picture, and a link to the same for readers without pictures. */
  | { picture: MailPicture; link: MailLink }

/** The community that an email comes from. Replies go to `contactEmail`; without one, we don't know that anyone reads them. */
export type MailSender = { name: string; contactEmail: string | null; accent?: string | null; mailLogo?: string | null }

export const becauseOrganizer = 'You got this email because you’re an organizer.'

const rightToLeft =
  /^\P{L}*[\p{Script=Arabic}\p{Script=Hebrew}\p{Script=Syriac}\p{Script=Thaana}\p{Script=Nko}\p{Script=Adlam}]/u
const hasRightToLeft =
  /[\p{Script=Arabic}\p{Script=Hebrew}\p{Script=Syriac}\p{Script=Thaana}\p{Script=Nko}\p{Script=Adlam}]/u

/** Wraps a title or name in Unicode isolates, so that right-to-left text does not reorder the words around it. */
export function isolate(text: string): string {
  return hasRightToLeft.test(text) ? `\u2068${text}\u2069` : text
}

/** Percent-encodes the last character of a URL if mail programs could cut it off, such as "-" or "_". */
export function mailedUrl(url: string): string {
  return url.replace(/[-_.,;:!'()*~]$/, (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`)
}

// Mail programs drop `dir="auto"`, so the direction is detected here.
const dirOf = (text: string) => (rightToLeft.test(text) ? ' dir="rtl"' : ' dir="ltr"')
const linesOf = (text: string) => escapeHtml(text).replaceAll('\n', '<br>')

const face = "font-family:'Segoe UI',-apple-system,system-ui,Roboto,Helvetica,Arial,sans-serif"
const mono = "font-family:ui-monospace,Menlo,Consolas,'Courier New',monospace"
const wraps = 'word-break:break-word;overflow-wrap:anywhere'

/** A table row. It is spaced by cell padding, since Outlook for Windows ignores most margins. */
const row = (text: string, style: string, inner: string, tone = 'ink') =>
  `<tr><td class="${tone}"${dirOf(text)} style="${face};${wraps};${style}">${inner}</td></tr>`

const anchor = ({ label, url }: MailLink, color: string) =>
  `<a class="link" href="${escapeHtml(mailedUrl(url))}" style="color:${color};text-decoration:underline">${escapeHtml(label)}</a>`

const button = ({ label, url }: MailLink, color: string) =>
  `<table role="presentation" cellpadding="0" cellspacing="0" border="0"><tr><td class="button" bgcolor="${color}" style="background:${color};border-radius:24px;mso-padding-alt:12px 24px"><a class="on-button" href="${escapeHtml(mailedUrl(url))}" style="${face};display:inline-block;padding:12px 24px;font-size:16px;line-height:24px;font-weight:600;color:#ffffff;text-decoration:none">${escapeHtml(label)}</a></td></tr></table>`

const body = 'font-size:16px;line-height:24px;color:#151c2c'
const small = 'font-size:13px;line-height:20px;color:#5a6276'

/** At most as wide as the text, and low enough to leave the button on a phone’s first screen. */
function coverImage({ url, alt, width, height }: PictureView): string {
  const shown = Math.ceil(Math.min(512, width, (288 * width) / height))
  return `<img src="${escapeHtml(url)}" width="${shown}" alt="${escapeHtml(alt)}" style="display:block;max-width:100%;height:auto;border:0;border-radius:8px">`
}

const logoImage = (url: string) =>
  `<img src="${escapeHtml(url)}" height="40" alt="" style="display:block;height:40px;border:0;border-radius:4px">`

function asHtml(block: MailBlock, color: string): string {
  if ('cover' in block) return row('', `${small};padding:0 0 16px`, coverImage(block.cover), 'muted')
  if ('title' in block) {
    const facts = block.facts.map((fact, at) => {
      const last = at === block.facts.length - 1
      const [text, inner] = typeof fact === 'string' ? [fact, linesOf(fact)] : [fact.label, anchor(fact, color)]
      return row(text, `${body};padding:0 0 ${last ? 16 : 4}px`, inner)
    })
    const title = `<h1 style="margin:0;font-size:22px;line-height:30px;font-weight:700">${linesOf(block.title)}</h1>`
    return row(block.title, 'color:#151c2c;padding:0 0 8px', title) + facts.join('')
  }
  if ('markdown' in block)
    return row(
      toPlainText(block.markdown, block.siteUrl),
      `${body};padding:0`,
      toMailHtml(block.markdown, block.siteUrl, color),
    )
  if ('picture' in block)
    return row(
      block.link.label,
      `${body};padding:0 0 16px`,
      `<img src="cid:${block.picture.name}" width="180" height="180" alt="" style="display:block;border:0"><br>${anchor(block.link, color)}`,
    )
  if ('link' in block) return row('', 'padding:8px 0 24px', button(block.link, color))
  if ('links' in block)
    return row(
      block.text,
      `${body};padding:0 0 16px`,
      `${linesOf(block.text)} ${block.links.map((link) => anchor(link, color)).join(' &middot; ')}`,
    )
  if ('code' in block)
    return row(
      '',
      `${mono};font-size:32px;line-height:40px;font-weight:700;letter-spacing:6px;color:#151c2c;padding:8px 0 24px`,
      escapeHtml(block.code),
    )
  if ('small' in block) return row(block.small, `${small};padding:0 0 16px`, linesOf(block.small), 'muted')
  return row(block.text, `${body};padding:0 0 16px`, linesOf(block.text))
}

const linkText = ({ label, url }: MailLink) => `${label}:\n${mailedUrl(url)}`

function asText(block: MailBlock): string {
  if ('cover' in block) return ''
  if ('title' in block) {
    const lines = block.facts.map((fact) => (typeof fact === 'string' ? isolate(fact) : linkText(fact)))
    return [isolate(block.title), ...lines].join('\n')
  }
  if ('markdown' in block) return toPlainText(block.markdown, block.siteUrl)
  if ('link' in block) return linkText(block.link)
  if ('links' in block) return [block.text, ...block.links.map(linkText)].join(block.links.length === 1 ? ' ' : '\n')
  if ('code' in block) return `    ${block.code}`
  return 'small' in block ? block.small : block.text
}

/** The preview text that mailboxes show next to the subject: the first sentence. */
function previewOf(blocks: readonly MailBlock[]): string {
  for (const block of blocks) {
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

const darkStyles = (color: string) =>
  `@media (prefers-color-scheme:dark){.page{background:#0c1428!important}.paper{background:#131e3a!important;border-color:${color}!important}.ink,.ink h1{color:#eef2fa!important}.muted{color:#aab4c8!important}.link{color:${color}!important}.button{background:${color}!important}.on-button{color:#0c1428!important}}`

const head = (subject: string, darkColor: string) =>
  `<head><meta charset="utf-8"><meta name="viewport" content="width=device-width,initial-scale=1"><meta name="color-scheme" content="light dark"><meta name="supported-color-schemes" content="light dark"><title>${escapeHtml(subject)}</title><style>:root{color-scheme:light dark}${darkStyles(darkColor)}</style><!--[if mso]><style>td,a,h1{font-family:'Segoe UI',Arial,sans-serif!important}</style><![endif]--></head>`

/**
 * Renders an email as HTML and as plain text. Uses tables of a fixed width, since Outlook for Windows supports little else.
 * @param why - why the reader gets this email, as a sentence at its end
 */
export function layMail(about: string, from: MailSender, all: readonly MailBlock[], why: string): RenderedMail {
  const { name, contactEmail, accent = null, mailLogo } = from
  const shades = accentShades(accent)
  const color = shades.light.rim
  // Line breaks are not allowed in a header.
  const subject = about.replace(/\s+/g, ' ').trim()
  const blocks = contactEmail ? all : all.filter((block) => !('asksForReply' in block))
  const footer = contactEmail ? `${why} Questions? Reply, or write to ${contactEmail}.` : why
  const text = `${blocks.map(asText).filter(Boolean).join('\n\n')}\n\n-- \n${name}\n${footer}\n`
  const table = 'role="presentation" cellpadding="0" cellspacing="0" border="0"'
  const rows = [
    mailLogo ? row(name, 'padding:0 0 8px', logoImage(mailLogo)) : '',
    row(name, `${small};font-weight:600;padding:0 0 16px`, escapeHtml(name), 'muted'),
    ...blocks.map((block) => asHtml(block, color)),
    row(footer, `${small};padding:8px 0 0`, escapeHtml(footer), 'muted'),
  ]
  const html = `<!doctype html><html lang="en">${head(subject, shades.dark.rim)}<body class="page" style="margin:0;padding:0;background:#f3f6fa"><div style="display:none;max-height:0;overflow:hidden;mso-hide:all">${escapeHtml(previewOf(blocks))}</div><table ${table} width="100%" class="page" bgcolor="#f3f6fa" style="background:#f3f6fa"><tr><td align="center" style="padding:24px 12px"><!--[if mso]><table ${table} width="560"><tr><td><![endif]--><table ${table} width="100%" class="paper" bgcolor="#fdfefe" style="max-width:560px;background:#fdfefe;border-top:6px solid ${color};border-radius:6px 6px 20px 20px"><tr><td align="left" style="padding:24px"><table ${table} width="100%" style="table-layout:fixed">${rows.join('')}</table></td></tr></table><!--[if mso]></td></tr></table><![endif]--></td></tr></table></body></html>`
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
