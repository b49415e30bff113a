import { t } from '#lib/translation/t'

export const sameTimeText = () => t('That’s your local time')
