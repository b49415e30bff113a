import { getSite } from '#domains/site/queries'
import { t } from '#lib/translation/t'
import type { MailTemplates } from './payload-and-template-types.ts'
import { isolateBidi, organizerFooter, renderMail } from './render-html-and-text.ts'

export const testMails: Pick<MailTemplates, 'test'> = {
  test: async () => {
    const site = await getSite()
    return renderMail(
      t('Test email from {community}', { community: isolateBidi(site.name) }),
      site,
      [
        { text: t('It works: emails from this site reach you.') },
        { small: t('Did it land in spam? The page that sent it lists the DNS records to check.') },
      ],
      organizerFooter(),
    )
  },
}
