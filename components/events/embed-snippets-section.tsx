import type { ReactNode } from 'react'
import { CopyableTextBox } from '#components/organize/copyable-text-box.tsx'
import { CollapsibleFields } from '#components/ui/collapsible-fields.tsx'
import { embedSnippets } from '#domains/events/lists/view-embed'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

export function EmbedSnippetsSection({ name, siteUrl }: { name: string; siteUrl: string }): ReactNode {
  const { frame, readme } = embedSnippets(name, siteUrl)
  return (
    <CollapsibleFields title={t('On other sites')} summary={t('Snippets to copy')}>
      <div>
        <p>
          <strong>{t('On a website.')}</strong>{' '}
          {t('Paste this HTML to show your next three events. It stays up to date, and has no scripts or cookies.')}{' '}
          <a className="text-link" href={paths.embed()}>
            {t('See what it shows')}
          </a>
          .
        </p>
        <CopyableTextBox label={t('HTML for a website')} text={frame} button={t('Copy HTML')} />
      </div>
      <div>
        <p>
          <strong>{t('In a README.')}</strong>{' '}
          {t('Paste this Markdown to show a picture that is always of your next event.')}
        </p>
        {/* biome-ignore lint/performance/noImgElement: it is the picture that other sites get */}
        <img
          src={paths.embedPicture()}
          alt={t('Your next event, as a README shows it')}
          width={1200}
          height={630}
          loading="lazy"
          className="mt-3 h-auto w-96 max-w-full rounded-field"
        />
        <CopyableTextBox label={t('Markdown for a README')} text={readme} button={t('Copy Markdown')} />
      </div>
    </CollapsibleFields>
  )
}
