import type { ReactNode } from 'react'
import { Card } from '#components/ui/card.tsx'
import type { RenderedMail } from '#domains/mail/payload-and-template-types'
import { t } from '#lib/translation/t'

type Props = { mail: Pick<RenderedMail, 'subject' | 'html'>; live?: boolean; children?: ReactNode }

/** An email as a mail program shows it. `children` go below the subject. With `live`, its links can be followed. */
export function MailPreview({ mail, live = false, children }: Props): ReactNode {
  // Our CSP blocks `<style>` elements without a nonce. Emails use them only for dark mode, so the preview drops them.
  const html = mail.html.replace(/<style>[^<]*<\/style>/g, '')
  return (
    <Card className="overflow-hidden p-0">
      <div className="grid gap-2 px-4 py-3 wrap-anywhere">
        <p>
          <span className="sr-only">{t('Subject:')} </span>
          <bdi className="font-semibold text-lead">{mail.subject}</bdi>
        </p>
        {children}
      </div>
      <iframe
        title={t('Preview of the email')}
        sandbox={live ? 'allow-top-navigation-by-user-activation' : ''}
        srcDoc={live ? html.replace('<head>', '<head><base target="_top">') : html}
        className="block h-[46rem] w-full border-line border-t"
      />
    </Card>
  )
}
