import type { ReactNode } from 'react'
import { cx } from '#components/ui/cx.ts'
import { EmptyState } from '#components/ui/empty-state.tsx'
import { t, tIn } from '#lib/translation/t'
import { MailPreview } from './mail-preview.tsx'

type LocalMailView = {
  id: string
  to: string
  subject: string
  text: string
  html: string
  headers: Record<string, string>
  createdAt: Date
  attachments: { filename: string; contentType: string; content: string }[]
}

const urlPattern = /(https?:\/\/\S+)/

/** An email's text with its URLs as links. Splitting by a capturing group puts the URLs at the odd indexes. */
function MailTextWithLinks({ text }: { text: string }): ReactNode {
  return text.split(urlPattern).map((part, at) =>
    at % 2 === 1 ? (
      // biome-ignore lint/suspicious/noArrayIndexKey: a part is its place in the text
      <a key={at} href={part} className="text-link break-all">
        {part}
      </a>
    ) : (
      part
    ),
  )
}

const timeOf = ({ createdAt }: LocalMailView) => `${createdAt.toISOString().slice(11, 19)}\u00a0UTC`

type Props = { mails: readonly LocalMailView[]; chosen: unknown; href: (id: string) => string }

/** The mailbox of local mode: a list of emails next to the `chosen` one, or else the newest. */
export function LocalMailbox({ mails, chosen, href }: Props): ReactNode {
  const open = mails.find(({ id }) => id === chosen) ?? mails[0]
  if (!open) return <EmptyState>{t('No emails yet. Save a seat or sign in, and the email shows up here.')}</EmptyState>
  return (
    <div className="grid items-start gap-6 lg:grid-cols-[20rem_minmax(0,1fr)]">
      <SelectedMailView mail={open} />
      <ol
        aria-label={t('Emails')}
        className="grid min-w-0 gap-1 lg:-order-1 lg:max-h-[52rem] lg:overflow-y-auto lg:p-1.5"
      >
        {mails.map((mail) => (
          <li key={mail.id}>
            <a
              href={href(mail.id)}
              aria-current={mail === open || undefined}
              className={cx(
                'block rounded-field px-3 py-2 text-ink no-underline wrap-anywhere hover:bg-soft',
                mail === open && 'bg-soft',
              )}
            >
              <bdi className="line-clamp-2 font-semibold leading-snug">{mail.subject}</bdi>
              <span className="fact text-muted">
                {mail.to} · {timeOf(mail)}
              </span>
            </a>
          </li>
        ))}
      </ol>
    </div>
  )
}

function SelectedMailView({ mail }: { mail: LocalMailView }): ReactNode {
  return (
    <section aria-label={tIn('the one that is shown', 'Open email')} className="grid min-w-0 gap-2">
      <MailPreview mail={mail} live>
        <p className="fact text-muted">
          {t('From {sender}', { sender: mail.headers.From ?? '' })}
          <br />
          {t('To {recipient}', { recipient: mail.to })} · {timeOf(mail)}
        </p>
      </MailPreview>
      <details className="fold">
        <summary>{t('Plain text')}</summary>
        <p className="whitespace-pre-wrap wrap-anywhere">
          <MailTextWithLinks text={mail.text} />
        </p>
      </details>
      {mail.attachments.map(({ filename, contentType, content }) => (
        <details key={filename} className="fold min-w-0">
          <summary>{t('Attachment: {filename}', { filename })}</summary>
          <p className="fact text-muted">
            <code>{contentType}</code>
          </p>
          <pre className="mt-2 whitespace-pre-wrap font-mono text-fine wrap-anywhere">
            <code>{content}</code>
          </pre>
        </details>
      ))}
    </section>
  )
}
